// Starting and cancelling jobs. The cluster carries them out, also when this page is closed.
import type { MessageInitShape } from "@bufbuild/protobuf";
import { JobService, JobState, type Job, type JobSpecSchema } from "../../generated/microkernel/v1/job_pb.js";
import { jobs } from "../api/clients";
import { go } from "../app/route";
import type { Values } from "../components/Inputs";
import type { Action, Question } from "../components/question";
import { isRunning, ofJob, titleOf } from "./words";

export type Work = NonNullable<MessageInitShape<typeof JobSpecSchema>["work"]>;
type Kind = Work["case"];

/** The other kinds need an administrator. */
const forOperators: readonly Kind[] = ["rebalance", "restartDatabase", "resolvePool"];

export const startJob = async (work: Work): Promise<Job> => (await jobs.startJob({ spec: { work } })).job!;

/** Goes to the page of a job that was just started, and returns what to say. */
export function follow({ id }: Job): string {
  go("job", `${id}`);
  return `Job ${id} has started.`;
}

/** Starts a job after a question. */
export const jobAction = <K extends NonNullable<Kind>>(
  kind: K,
  label: string,
  question: Question,
  value: (values: Values) => Extract<Work, { case: K }>["value"],
): Action => ({
  label,
  needs: JobService.method.startJob,
  isForAdmins: !forOperators.includes(kind),
  question,
  run: async (_, { values }) => follow(await startJob({ case: kind, value: value(values) } as Work)),
});

export async function cancelJob(id: number): Promise<string> {
  const { job } = await jobs.cancelJob({ id });
  const wasOver = job && job.state !== JobState.CANCELLED;
  return `${wasOver ? `The job had already ${ofJob(job).word}.` : "The job has ended."} ${job?.situation ?? ""}`.trim();
}

export const jobOffers = (job: Job): Action[] =>
  isRunning(job)
    ? [
        {
          label: "Cancel the job",
          needs: JobService.method.cancelJob,
          isForAdmins: !forOperators.includes(job.spec?.work.case),
          isForTeams: true,
          question: {
            title: `Cancel job ${job.id}?`,
            text: [`${titleOf(job.spec)}: a step that is under way is completed, and nothing is undone.`],
            dangers: job.situation ? [job.situation] : [],
          },
          run: () => cancelJob(job.id),
        },
      ]
    : [];
