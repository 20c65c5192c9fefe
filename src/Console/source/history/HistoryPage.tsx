import { useMemo, useState } from "preact/hooks";
import { HistoryKind } from "../../generated/microkernel/v1/history_service_pb.js";
import type { Happened } from "../api/events";
import { readIncidents, touches, type Incident } from "../api/incidents";
import { specOf } from "../api/objects";
import { useAnswer } from "../api/useAnswer";
import { route } from "../app/route";
import { Answered, PageHeading, Panel } from "../components/Page";
import { FilterBar } from "./FilterBar";
import { filterOf, kinds, timesOf } from "./filter";
import { IncidentCard } from "./IncidentCard";
import { RecordList } from "./RecordList";
import { readNewest, readRecords } from "./records";
import { Timeline } from "./Timeline";

/** Events that are read for the timeline and the steps of incidents. */
const eventsMax = 5_000;
const incidentsStep = 10;
const recordsStep = 200;

/** What happened, months back, from the journals of the nodes. */
export function HistoryPage() {
  const address = route.value[1] ?? "";
  const [round, setRound] = useState(0);
  const [limit, setLimit] = useState(recordsStep);
  const filter = useMemo(() => filterOf(address), [address, round]);
  const { node, resource, kind } = filter;
  const names = [resource, ...(specOf("group", resource)?.members ?? [])];
  const all = useAnswer(
    `${filter.since.getTime()} ${filter.until.getTime()}`,
    async ({ signal }) => {
      const { records } = await readRecords({ ...timesOf(filter), kind: HistoryKind.EVENT, newestFirst: true, limit: eventsMax }, signal);
      return records.flatMap(({ content }) => (content.case === "event" ? [content.value] : [])).reverse();
    },
    round,
  );
  const listed = useAnswer(
    `${address} ${round} ${names}`,
    ({ signal }) => readNewest({ ...timesOf(filter), node, limit, ...(kind && { kind: kinds[kind] }) }, names, signal),
    limit,
  );
  const events = all.value ?? [];
  const recorded = useAnswer(`${address} ${round}`, ({ signal }) => readIncidents(timesOf(filter), signal));
  const incidents = (recorded.value ?? []).filter((one) => (!node || touches(one, [node])) && (!resource || touches(one, names)));
  return (
    <>
      <PageHeading title="History" />
      <FilterBar
        filter={filter}
        isReading={[all, listed].some(({ value, failure }) => !value && !failure)}
        reload={() => setRound(round + 1)}
      />
      {listed.value?.missing.map((one) => (
        <p key={one} class="banner uneasy">
          Not read: {one}.
        </p>
      ))}
      {events.length > 0 && <Timeline events={events} incidents={incidents} filter={filter} />}
      {events.length === eventsMax && (
        <p class="banner uneasy">Only the newest {eventsMax.toLocaleString()} events were read. Choose a shorter time to see older ones.</p>
      )}
      <Panel title="Incidents">
        <Answered answer={recorded}>{() => <Incidents incidents={incidents} events={events} />}</Answered>
      </Panel>
      <Panel title="All records">
        <Answered answer={listed}>
          {({ records }) => (
            <>
              {records.length === 0 && <p class="empty">No record fits.</p>}
              <RecordList records={records} />
              {records.length === limit && (
                <button type="button" onClick={() => setLimit(limit + recordsStep)}>
                  Show older records
                </button>
              )}
            </>
          )}
        </Answered>
      </Panel>
    </>
  );
}

function Incidents({ incidents, events }: { incidents: readonly Incident[]; events: readonly Happened[] }) {
  const [length, setLength] = useState(incidentsStep);
  if (incidents.length === 0) return <p class="empty">None was recorded in this time.</p>;
  return (
    <>
      {incidents.slice(0, length).map((one, index) => (
        <IncidentCard key={one.incident} incident={one} events={events} opens={index === 0} />
      ))}
      {incidents.length > length && (
        <button type="button" onClick={() => setLength(length + incidentsStep)}>
          Show older incidents
        </button>
      )}
    </>
  );
}
