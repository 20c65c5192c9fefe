import { durationMs, timestampDate, timestampFromDate, timestampMs, type Duration } from "@bufbuild/protobuf/wkt";
import { DowntimeKind, type Downtime, type ServiceAvailability } from "../../generated/microkernel/v1/availability_pb.js";
import { availability } from "../api/clients";
import { useAnswer } from "../api/useAnswer";
import { go } from "../app/route";
import { momentWords } from "../components/Ago";
import { Answered, PageHeading, Panel } from "../components/Page";
import { Table, type Column } from "../components/Table";
import { historyOf, localText } from "./filter";

const monthsKept = 13;
const minuteMs = 60_000;

/** Writes a length to the second, since people add these up. */
function lengthText(ms: number): string {
  if (ms === 0) return "-";
  if (ms < minuteMs) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  const parts: [number, string][] = [
    [Math.floor(seconds / 86_400), "d"],
    [Math.floor(seconds / 3600) % 24, "h"],
    [Math.floor(seconds / 60) % 60, "min"],
    [seconds % 60, "s"],
  ];
  return parts.flatMap(([number, unit]) => (number > 0 ? [`${number} ${unit}`] : [])).join(" ");
}

const sumText = (sum: Duration | undefined): string => lengthText(sum ? durationMs(sum) : 0);

const sums: Column<ServiceAvailability>[] = [
  { title: "Service", cell: ({ name }) => name },
  // Rounded down, so that 100 % means no downtime at all.
  { title: "Available", cell: ({ percent }) => (percent === undefined ? "-" : `${(Math.floor(percent * 1000) / 1000).toFixed(3)} %`) },
  { title: "Unplanned", cell: ({ unplanned }) => sumText(unplanned) },
  { title: "Planned", cell: ({ planned }) => sumText(planned) },
  { title: "Unknown", cell: ({ unknown }) => sumText(unknown) },
  { title: "Judged by", minor: true, cell: ({ checked }) => (checked ? "its check" : "its state") },
];

function Began({ downtime: { since, until } }: { downtime: Downtime }) {
  const around = { period: undefined, since: timestampDate(since!), until: new Date(timestampMs(until!) + minuteMs) };
  return <a href={historyOf(around)}>{momentWords(timestampDate(since!))}</a>;
}

const downtimes: Column<Downtime>[] = [
  { title: "Began", cell: (downtime) => <Began downtime={downtime} /> },
  { title: "Service", cell: ({ service }) => service },
  { title: "Length", cell: ({ since, until }) => lengthText(timestampMs(until!) - timestampMs(since!)) },
  { title: "Kind", cell: ({ kind }) => DowntimeKind[kind].toLowerCase() },
  { title: "Cause", minor: true, cell: ({ cause }) => cause },
];

const firstOf = (date: Date, months: number): Date => new Date(date.getFullYear(), date.getMonth() + months);
const keyOf = (date: Date): string => localText(date).slice(0, "yyyy-mm".length);

/** How long each service was down in a month, which stands in the address as "2027-01". */
export function AvailabilityPage({ month }: { month: string }) {
  const months = Array.from({ length: monthsKept }, (_, ago) => firstOf(new Date(), -ago));
  const first = months.find((one) => keyOf(one) === month) ?? months[0]!;
  const period = { since: timestampFromDate(first), until: timestampFromDate(firstOf(first, 1)) };
  const answer = useAnswer(keyOf(first), (call) => availability.getAvailability(period, call));
  return (
    <>
      <PageHeading title="Availability">
        The percentage counts planned and unplanned downtime, and leaves out the time of which nothing is known.
      </PageHeading>
      <div class="filter">
        <label>
          Month{" "}
          <select value={keyOf(first)} onChange={({ currentTarget }) => go("availability", currentTarget.value)}>
            {months.map((one) => (
              <option key={keyOf(one)} value={keyOf(one)}>
                {one.toLocaleDateString(undefined, { year: "numeric", month: "long" })}
              </option>
            ))}
          </select>
        </label>
      </div>
      <Answered answer={answer}>
        {({ services }) => (
          <>
            <Panel title="Services">
              <Table rows={services} nameOf={({ name }) => name} columns={sums} empty="No service is on record for this month." />
            </Panel>
            <Panel title="Downtimes">
              <Table
                rows={services
                  .flatMap((one) => one.downtimes)
                  .toSorted((one, other) => timestampMs(other.since!) - timestampMs(one.since!))}
                nameOf={({ service, since }) => `${service} ${timestampMs(since!)}`}
                columns={downtimes}
                empty="There were none."
              />
            </Panel>
          </>
        )}
      </Answered>
    </>
  );
}
