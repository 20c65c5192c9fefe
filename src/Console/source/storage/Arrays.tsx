import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { head } from "../api/status";
import { arrayJobs } from "../jobs/storageJobs";
import { ByNode } from "./ByNode";
import { legsOf, parameterAt } from "./kinds";

const problemsOf = ({ name }: ResourceStatus) =>
  (head.value?.problems ?? []).filter(({ code, about }) => code === "MK-ARRAY-DEGRADED" && about?.name === name);

/** Arrays of the nodes' disks: where each runs, what it lacks, and how far a resync is. */
export const Arrays = ({ arrays }: { arrays: readonly ResourceStatus[] }) => (
  <ByNode
    title="Array"
    resources={arrays}
    offers={arrayJobs}
    what={(array) => (
      <>
        <code>{parameterAt(array, "", "device")}</code>, RAID {parameterAt(array, "", "level")} of {legsOf(array).join(", ")}
        {problemsOf(array).map(({ message }) => (
          <p key={message} class="warnings">
            {message}
          </p>
        ))}
      </>
    )}
    more={(array, { progress }) =>
      progress && (
        <>
          <progress max={100} value={progress.percent} aria-label={`${array.name}: ${progress.activity}`} /> {progress.percent} %,{" "}
          {progress.activity}
        </>
      )
    }
  />
);
