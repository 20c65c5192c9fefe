import type { Guest, GuestBackupRun, GuestJobRun } from "../../generated/microkernel/v1/guest_pb.js";
import { to } from "../app/route";
import { Ago } from "../components/Ago";

/** What a guest could be put back to, and the backup that each host has begun last. */
export const Backups = ({ guest }: { guest: Guest }) => (
  <>
    <p class="faint">
      {guest.copyTime ? (
        <>
          Standby copy of <code>{guest.follows}</code> from <Ago time={guest.copyTime} suffix=" ago" />.{" "}
          <a href={to("add", "take-over")}>Take over</a>
        </>
      ) : guest.lastBackup ? (
        <>
          Last good backup <Ago time={guest.lastBackup} suffix=" ago" />
        </>
      ) : (
        "No good backup is known"
      )}
    </p>
    {guest.lastProvenRestore && (
      <p class="faint">
        Restore proven <Ago time={guest.lastProvenRestore} suffix=" ago" />
      </p>
    )}
    <Failure what="test of a restore" job={guest.restoreTest} />
    <Failure what="refresh" job={guest.refresh} />
    {guest.snapshots.map(({ name, time }) => (
      <p key={name} class="faint">
        Snapshot {name} {time && <Ago time={time} suffix=" ago" />}
      </p>
    ))}
    {guest.backupRuns.map((run) => (
      <Run key={run.node} guest={guest.name} run={run} />
    ))}
  </>
);

const Failure = ({ what, job }: { what: string; job: GuestJobRun | undefined }) =>
  job?.failure ? (
    <p class="failure">
      The <a href={to("job", `${job.id}`)}>last {what}</a> failed: {job.failure}
    </p>
  ) : null;

function Run({ guest, run: { node, state } }: { guest: string; run: GuestBackupRun }) {
  switch (state.case) {
    case "percent":
      return (
        <p>
          Backing up on {node}: <progress max={100} value={state.value} aria-label={`Backup of ${guest} on ${node}`} /> {state.value} %
        </p>
      );
    case "path":
      return (
        <p class="faint">
          Backed up to <code>{state.value}</code> on {node}
        </p>
      );
    case "failure":
      return (
        <p class="failure">
          The last backup on {node} failed: {state.value}
        </p>
      );
    default:
      return null;
  }
}
