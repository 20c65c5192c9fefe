import type { Guest, GuestBackupRun } from "../../generated/microkernel/v1/guest_pb.js";
import { Ago } from "../components/Ago";

/** A guest's last good backup, and the one that each host has begun last. */
export const Backups = ({ guest: { name, lastBackup, backupRuns } }: { guest: Guest }) => (
  <>
    <p class="faint">
      {lastBackup ? (
        <>
          Last good backup <Ago time={lastBackup} suffix=" ago" />
        </>
      ) : (
        "No good backup is known"
      )}
    </p>
    {backupRuns.map((run) => (
      <Run key={run.node} guest={name} run={run} />
    ))}
  </>
);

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
