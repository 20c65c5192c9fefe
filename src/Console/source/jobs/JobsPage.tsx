import type { Job } from "../../generated/microkernel/v1/job_pb.js";
import { jobs } from "../api/clients";
import { usePolled } from "../api/usePolled";
import { to } from "../app/route";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Answered, PageHeading, Panel } from "../components/Page";
import { Table, type Column } from "../components/Table";
import { hostJobs } from "./hostJobs";
import { isRunning, ofJob, progressOf, titleOf } from "./words";

const columns: Column<Job>[] = [
  { title: "Job", cell: ({ id, spec }) => <a href={to("job", `${id}`)}>{`${id}: ${titleOf(spec)}`}</a> },
  {
    title: "State",
    cell: (job) => (
      <>
        <StateBadge displayState={ofJob(job)} /> <span class="faint">{progressOf(job)}</span>
      </>
    ),
  },
  { title: "Started", minor: true, cell: ({ started }) => <Ago time={started} suffix=" ago" /> },
  { title: "By", minor: true, cell: ({ startedBy }) => startedBy },
];

const byRelevance = (one: Job, other: Job): number => Number(isRunning(other)) - Number(isRunning(one)) || other.id - one.id;

/** The jobs that run, and the last that have ended. */
export function JobsPage() {
  const answer = usePolled("jobs", (call) => jobs.listJobs({}, call));
  return (
    <>
      <PageHeading title="Jobs" offers={hostJobs()}>
        The cluster carries a job out by itself, also when you close this page. Jobs for disks and guests are started on the{" "}
        <a href={to("storage")}>Storage</a> page.
      </PageHeading>
      {answer.value?.runner === "" && (
        <p class="banner uneasy">
          No node can run jobs now. Start the service <code>microkernel-jobs</code> on each host.
        </p>
      )}
      <Panel title="Running and recent jobs">
        <Answered answer={answer}>
          {({ jobs }) => <Table rows={jobs.toSorted(byRelevance)} nameOf={({ id }) => `${id}`} columns={columns} empty="There are none." />}
        </Answered>
      </Panel>
    </>
  );
}
