import { DrillService } from "../../generated/microkernel/v1/drill_service_pb.js";
import { JobState, type Job, type JobFailure, type JobNote } from "../../generated/microkernel/v1/job_pb.js";
import { may } from "../api/session";
import { Missing } from "../app/Missing";
import { to } from "../app/route";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Answered, Fold, PageHeading, Panel } from "../components/Page";
import { jobOffers } from "./actions";
import { CommandOutput } from "./CommandOutput";
import { useJob } from "./useJob";
import { isRunning, ofJob, progressOf, titleOf } from "./words";

export const JobPage = ({ id }: { id: string }) => (/^\d{1,9}$/.test(id) ? <Followed id={Number(id)} /> : <Missing what={`job ${id}`} />);

function Followed({ id }: { id: number }) {
  const { value: job, failure } = useJob(id);
  return (
    <>
      <PageHeading title={job ? `Job ${id}: ${titleOf(job.spec)}` : `Job ${id}`} offers={job ? jobOffers(job) : []}>
        {job && (
          <>
            Started by {job.startedBy} <Ago time={job.started} suffix=" ago" />.{" "}
          </>
        )}
        <a href={to("jobs")}>All jobs</a>
      </PageHeading>
      {job && failure && (
        <p class="banner uneasy" role="alert">
          This may no longer be true. {failure}
        </p>
      )}
      <Answered answer={job ? { value: job } : { failure }}>{(one) => <Progress job={one} />}</Answered>
    </>
  );
}

function Progress({ job }: { job: Job }) {
  const { state, waiting, failure, situation, notes } = job;
  const isUnfinished = state === JobState.FAILED || state === JobState.CANCELLED;
  return (
    <>
      <Panel title="State">
        <p role="status">
          <StateBadge displayState={ofJob(job)} /> {progressOf(job)}
        </p>
        {isRunning(job) && waiting && <p>Waiting: {waiting}</p>}
        {failure && <Failure failure={failure} tone={state === JobState.FAILED ? "bad" : "uneasy"} />}
        {isUnfinished && situation && <p class="warnings">{situation}</p>}
      </Panel>
      {notes.length > 0 && (
        <Panel title="What it has done">
          <ol>
            {notes.map((note, index) => (
              <Note key={index} note={note} />
            ))}
          </ol>
        </Panel>
      )}
    </>
  );
}

const Failure = ({ failure: { message, details, remedy }, tone }: { failure: JobFailure; tone: string }) => (
  <div class={`banner losses ${tone}`} role="alert">
    <strong>{message}</strong>
    {details.length > 0 && (
      <ul>
        {details.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    )}
    {remedy && <p>{remedy}</p>}
  </div>
);

const Note = ({ note: { message, node, commandId } }: { note: JobNote }) => (
  <li>
    {message}
    {commandId && may(DrillService.method.getHostCommand) && (
      <Fold summary={`Output on ${node}`}>{() => <CommandOutput node={node} id={commandId} />}</Fold>
    )}
  </li>
);
