// Jobs in the words of `mkctl job`.
import { JobFailureKind, JobPhase, JobState, type Job, type JobSpec } from "../../generated/microkernel/v1/job_pb.js";
import type { DisplayState } from "../components/displayState";

export const isRunning = ({ state }: Job): boolean => state === JobState.RUNNING;

export function titleOf(spec: JobSpec | undefined): string {
  const work = spec?.work;
  switch (work?.case) {
    case "patch":
      return `Patch ${work.value.nodes.join(", ") || "the hosts"}`;
    case "rebalance":
      return "Rebalance";
    case "destroyVolume":
      return `Destroy the volume ${work.value.volume}`;
    case "replaceDisk":
      return `Replace the disk of ${work.value.pool} on ${work.value.node}`;
    case "resolvePool":
      return `Resolve the pool ${work.value.pool}`;
    case "repairArray":
      return `Repair the array ${work.value.resource}`;
    case "revertGuest":
      return `Put the guest ${work.value.guest} back to ${work.value.snapshot || "a backup"}`;
    case "snapshotGuest":
      return `Make the snapshot ${work.value.name} of ${work.value.guest}`;
    case "deleteSnapshot":
      return `Delete the snapshot ${work.value.name} of ${work.value.guest}`;
    case "cloneGuest":
      return `Clone the guest ${work.value.guest} as ${work.value.name}`;
    case "testRestore":
      return `Test a restore of ${work.value.guest}`;
    case "followGuest":
      return `Refresh the standby copy of ${work.value.guest}`;
    case "addDisk":
      return `Add a disk to ${work.value.guest}`;
    case "restartDatabase":
      return `Restart the database ${work.value.database}`;
    case "deleteDatabase":
      return `Delete the database ${work.value.database}`;
    case "restoreDatabase":
      return `Restore the database ${work.value.database}`;
    default:
      return "Work of a later version";
  }
}

const states: Partial<Record<JobState, DisplayState>> = {
  [JobState.RUNNING]: { word: "running", tone: "uneasy", shape: "half" },
  [JobState.SUCCEEDED]: { word: "succeeded", tone: "good", shape: "full" },
  [JobState.FAILED]: { word: "failed", tone: "bad", shape: "cross" },
  [JobState.CANCELLED]: { word: "cancelled", tone: "faint", shape: "empty" },
};

const wasRefused = ({ phase, failure }: Job): boolean => phase === JobPhase.CHECKING && failure?.kind === JobFailureKind.REFUSED;

export const ofJob = (job: Job): DisplayState =>
  wasRefused(job)
    ? { word: "refused", tone: "bad", shape: "cross" }
    : (states[job.state] ?? { word: "unknown", tone: "faint", shape: "question" });

/** Says how far a job is or has come, such as "rebooting vapp2, 1 of 3 done". */
export function progressOf({ state, phase, node, done, total }: Job): string {
  const step = `${JobPhase[phase]?.toLowerCase() ?? "working"} ${node}`.trim();
  const counted = total > 0 ? `${done} of ${total} done` : "";
  const steps = { [JobState.RUNNING]: step, [JobState.SUCCEEDED]: "" }[state as number] ?? `while ${step}`;
  return [steps, counted].filter(Boolean).join(", ");
}
