import { JobService } from "../../generated/microkernel/v1/job_pb.js";
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { PendingKind, type PendingRequest } from "../../generated/microkernel/v1/status_pb.js";
import { operations } from "../api/clients";
import { head, lostSince, nodes } from "../api/status";
import { to } from "../app/route";
import { cancelJob } from "../jobs/actions";
import { Offers } from "../components/Offers";
import type { Action, Offer } from "../components/question";
import { count, some } from "../components/words";

const cancel = ({ kind, about }: PendingRequest): Action[] =>
  ![PendingKind.MOVE, PendingKind.RESTART, PendingKind.REMOVAL].includes(kind)
    ? []
    : [
        {
          label: "Cancel",
          needs: OperationService.method.cancel,
          run: async () =>
            `Cancelled: ${(await operations.cancel({ name: about?.name ?? "" })).cancelled.join(", ") || "nothing; it was over"}.`,
        },
      ];

const ofJob = ({ about, undo }: PendingRequest): Offer[] => [
  { label: "Show the job", needs: JobService.method.watchJob, address: to("job", about?.name ?? "") },
  ...(undo ? [{ label: "Cancel", needs: JobService.method.cancelJob, run: () => cancelJob(Number(about?.name)) }] : []),
];

/** What the cluster is doing, and what it was asked for and has not done. */
export function Activity() {
  const { transition, pending } = head.value!;
  const fenced = nodes.value.filter((node) => node.fencing).map((node) => node.name);
  if (lostSince.value || (!transition && fenced.length + pending.length === 0)) return null;
  return (
    <div class="banner activity" role="status">
      {fenced.length > 0 && <p>Fencing of {fenced.join(", ")} is under way.</p>}
      {transition && (
        <p>
          <progress max={transition.total} value={transition.done} aria-label="Steps done" /> {transition.done} of{" "}
          {count(transition.total, "step")} done
          {transition.running.length > 0 && `: ${some(transition.running, "action")} under way`}
        </p>
      )}
      {pending.map((request) => (
        <div key={request.message} class="notice">
          <p>
            {request.message}
            {request.obstacle && <span class="warnings">: {request.obstacle}</span>}
          </p>
          <Offers offers={request.kind === PendingKind.JOB ? ofJob(request) : cancel(request)} />
        </div>
      ))}
    </div>
  );
}
