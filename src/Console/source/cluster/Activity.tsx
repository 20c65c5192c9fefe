import { JobService } from "../../generated/microkernel/v1/job_pb.js";
import { OperationService } from "../../generated/microkernel/v1/operation_pb.js";
import { PendingKind, type PendingRequest } from "../../generated/microkernel/v1/status_pb.js";
import { jobs, operations } from "../api/clients";
import { head, lostSince, nodes } from "../api/status";
import { Offers } from "../components/Offers";
import type { Action } from "../components/question";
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

const cancelJob = ({ about }: PendingRequest): Action => ({
  label: "Cancel",
  needs: JobService.method.cancelJob,
  run: async () => `The job has ended. ${(await jobs.cancelJob({ id: Number(about?.name) })).job?.situation ?? ""}`,
});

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
          <Offers offers={request.kind === PendingKind.JOB && request.undo ? [cancelJob(request)] : cancel(request)} />
        </div>
      ))}
    </div>
  );
}
