import { useMemo, useState } from "preact/hooks";
import { recentEvents, timeOf, type Happened } from "../api/events";
import { beginOf, recentIncidents, touches, type Incident } from "../api/incidents";
import { momentWords } from "../components/Ago";
import { Badge } from "../components/Badge";
import { Fold, Reading } from "../components/Page";
import { ofSeverity } from "../components/displayState";
import { count, some } from "../components/words";
import { IncidentCard } from "./IncidentCard";
import { eventsOf, subjectOf } from "./steps";

const pageLength = 20;

/** Starts and stops are one entry until nothing has happened for so long. */
const calmMs = 10_000;

/** An incident, or events that belong together. */
type Entry = { at: number; incident: Incident } | { at: number; events: Happened[] };

/** The last events by incident, the newest first, as they come; with `about` those of some nodes or resources. */
export function EventList({ about }: { about?: readonly string[] }) {
  const [length, setLength] = useState(pageLength);
  const events = recentEvents.value;
  const incidents = recentIncidents.value;
  const entries = useMemo(() => entriesOf(events ?? [], incidents, about), [events, incidents, about?.join()]);
  if (!events) return <Reading />;
  if (entries.length === 0) return <p class="empty">Nothing is on record.</p>;
  return (
    <>
      <ol class="events">
        {entries.slice(0, length).map((entry) =>
          "incident" in entry ? (
            <li key={entry.at}>
              <IncidentCard incident={entry.incident} events={events} />
            </li>
          ) : (
            <li key={keyOf(entry.events[0]!)}>
              {entry.events.length === 1 ? <Line happened={entry.events[0]!} /> : <Work events={entry.events} />}
            </li>
          ),
        )}
      </ol>
      {entries.length > length && (
        <button type="button" onClick={() => setLength(length + pageLength)}>
          Show older events
        </button>
      )}
    </>
  );
}

const keyOf = (happened: Happened) => `${timeOf(happened)} ${happened.node} ${happened.message}`;

const isWork = ({ code }: Happened) => code === "OperationStarted" || code === "OperationSucceeded";

function entriesOf(events: readonly Happened[], incidents: readonly Incident[], about: readonly string[] | undefined): Entry[] {
  const mine = incidents.filter((incident) => !about || touches(incident, about));
  const told = new Set(mine.flatMap((incident) => eventsOf(incident, events)));
  const others: { at: number; events: Happened[] }[] = [];
  let work: Happened[] = [];
  for (const happened of events) {
    if (told.has(happened) || (about && !about.includes(subjectOf(happened)))) continue;
    const at = timeOf(happened);
    if (!isWork(happened)) others.push({ at, events: [happened] });
    else if (work.length > 0 && at - timeOf(work.at(-1)!) < calmMs) work.push(happened);
    else others.push({ at, events: (work = [happened]) });
  }
  return [...others, ...mine.map((incident) => ({ at: beginOf(incident), incident }))].sort((one, other) => one.at - other.at).reverse();
}

/** Starts and stops that followed each other, and went well. */
function Work({ events }: { events: readonly Happened[] }) {
  const byOperation = Map.groupBy(events, ({ facts }) => facts.operation?.replace("_", " ") ?? "");
  const words = [...byOperation].map(([operation, own]) => `${operation} ${some([...new Set(own.map(subjectOf))], "resource")}`).join("; ");
  const summary = (
    <>
      <Time happened={events[0]!} />{" "}
      <span>
        {words} <span class="faint">({count(events.length, "event")})</span>
      </span>
    </>
  );
  return (
    <Fold look="work" summary={summary}>
      {() => events.map((one) => <Line key={keyOf(one)} happened={one} />)}
    </Fold>
  );
}

const Line = ({ happened }: { happened: Happened }) => (
  <p class="event">
    <Badge {...ofSeverity(happened.severity)} />
    <Time happened={happened} />
    <span>
      <span class="hidden">{ofSeverity(happened.severity).word}: </span>
      {happened.message}
    </span>
  </p>
);

function Time({ happened }: { happened: Happened }) {
  const date = new Date(timeOf(happened));
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString()}>
      {momentWords(date)}
    </time>
  );
}
