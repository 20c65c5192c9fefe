import type { InstanceStatus, Problem, ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { allOf } from "../api/objects";
import { isChangeable } from "../api/status";
import { to } from "../app/route";
import { StateBadge } from "../components/Badge";
import { Offers } from "../components/Offers";
import { ofInstance, ofResource } from "../components/displayState";
import { Commands } from "../commands/Commands";
import { destroyVolume } from "../jobs/storageJobs";
import { problemsOf } from "../problems/problems";
import { pageOf } from "../resource/whole";
import { keep } from "./diskActions";

/** Replicated disks: each copy with how good it is, and what is wrong. */
export const Disks = ({ disks }: { disks: readonly ResourceStatus[] }) => (
  <div class="cards">
    {disks.map((disk) => (
      <Disk key={disk.name} disk={disk} />
    ))}
  </div>
);

const isSplitBrain = ({ code }: Problem) => code === "MK-DRBD-SPLIT-BRAIN";

function Disk({ disk }: { disk: ResourceStatus }) {
  const problems = problemsOf(disk.name);
  const isSplit = problems.some(isSplitBrain);
  const others = problems.filter((one) => !isSplitBrain(one));
  return (
    <article class={`card ${isSplit ? "bad" : others.length > 0 ? "uneasy" : ""}`} aria-label={disk.name}>
      <h3>
        <a href={to("resource", disk.name)}>{disk.name}</a> <StateBadge displayState={ofResource(disk)} />
      </h3>
      <ul class="list">
        {disk.instances.map((copy) => (
          <Copy key={copy.node} copy={copy} />
        ))}
      </ul>
      {isSplit && <SplitBrain disk={disk} />}
      {others.map(({ message }) => (
        <p key={message} class="warnings">
          {message}
        </p>
      ))}
      {!isSplit && isChangeable() && <Commands resource={disk} others={disk.agent === "drbd:volume" ? [destroyVolume(disk.name)] : []} />}
    </article>
  );
}

const Copy = ({ copy }: { copy: InstanceStatus }) => (
  <li>
    <a href={to("node", copy.node)}>{copy.node}</a> <StateBadge displayState={ofInstance(copy)} />{" "}
    {copy.progress ? (
      <>
        <progress max={100} value={copy.progress.percent} aria-label={`${copy.node}: ${copy.progress.activity}`} /> {copy.progress.percent}{" "}
        %, {copy.progress.activity}
      </>
    ) : (
      <span class="faint">{copyWords(copy)}</span>
    )}
  </li>
);

/** The driver's scores say how good a copy is: docs/operator-guide/drbd.md. */
function copyWords({ promotionScore: score = 0 }: InstanceStatus): string {
  return score >= 10_000
    ? "up to date"
    : score >= 1_000
      ? "up to date, without a connected copy"
      : score > 0
        ? "consistent, maybe old"
        : "not up to date";
}

/** Leads through the end of a split brain, which nobody but an operator can decide. */
function SplitBrain({ disk }: { disk: ResourceStatus }) {
  const promoted = disk.instances.filter((one) => one.promoted).map((one) => one.node);
  const users = allOf("colocation")
    .filter(({ spec }) => spec.with === disk.name)
    .map(({ spec }) => spec.resource);
  return (
    <div class="guide">
      <p class="failure">
        <strong>Split brain.</strong> {disk.nodes.join(" and ")} were both written while they were apart, and no longer replicate.
      </p>
      <ol>
        <li>
          Compare the data.{" "}
          {promoted.length > 0 ? (
            <>
              It is used on {promoted.join(" and ")}
              {users.length > 0 && (
                <>
                  {" "}
                  by{" "}
                  {users.map((name, index) => (
                    <span key={name}>
                      {index > 0 && ", "}
                      <a href={pageOf(name)}>{name}</a>
                    </span>
                  ))}
                </>
              )}
              .
            </>
          ) : (
            "It is used on no node now."
          )}
        </li>
        <li>Copy what you still need from the side whose data will be thrown away.</li>
        <li>
          Choose whose data is kept.
          {promoted.length > 0 && (
            <>
              {" "}
              The side whose data is thrown away must not be in use: to keep the data of another node than {promoted.join(" and ")}, first
              stop what uses it there.
            </>
          )}
          <Offers offers={disk.nodes.filter((node) => promoted.every((one) => one === node)).map((node) => keep(disk, node))} />
        </li>
      </ol>
    </div>
  );
}
