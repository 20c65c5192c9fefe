import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { timeOf, type Happened } from "../api/events";
import { beginOf, type Incident } from "../api/incidents";
import { clockWords } from "../components/Ago";
import { historyOf, type Filter } from "./filter";

const minuteMs = 60_000;
const dayMs = 1_440 * minuteMs;

/** Widths of a bar; the first that gives no more than `barsMax` is taken. */
const widths = [1, 2, 5, 15, 30, 60, 180, 360, 720, 1_440, 10_080].map((minutes) => minutes * minuteMs);
const barsMax = 32;
const labelsMax = 8;

interface Bar {
  from: number;
  to: number;
  critical: number;
  warning: number;
  info: number;
  incidents: number;
}

/** How much happened when; each bar leads to its time. */
export function Timeline({ events, incidents, filter }: { events: readonly Happened[]; incidents: readonly Incident[]; filter: Filter }) {
  const bars = barsOf(events, incidents, filter);
  const most = Math.max(1, ...bars.map(({ critical, warning, info }) => critical + warning + info));
  const apart = Math.ceil(bars.length / labelsMax);
  const isLong = bars.length > 0 && bars[0]!.to - bars[0]!.from >= dayMs / 4;
  // The square root keeps a quiet day visible beside a bad one.
  const height = (count: number, all: number) => `${(100 * Math.sqrt(all / most) * count) / Math.max(1, all)}%`;
  return (
    <ol class="timeline" aria-label="Events over time">
      {bars.map((bar, index) => {
        const { from, to, critical, warning, info } = bar;
        const all = critical + warning + info;
        const begin = new Date(from);
        const label = isLong ? begin.toLocaleDateString(undefined, { day: "numeric", month: "short" }) : clockWords(begin).slice(0, 5);
        const words =
          `${begin.toLocaleString()}: ${critical} critical, ${warning} warnings, ${info} others` +
          (bar.incidents > 0 ? `, ${bar.incidents} ${bar.incidents === 1 ? "incident" : "incidents"}` : "");
        const columns = (
          <span class="columns">
            <span class="bad" style={{ height: height(critical, all) }} />
            <span class="uneasy" style={{ height: height(warning, all) }} />
            <span class="faint" style={{ height: height(info, all) }} />
          </span>
        );
        return (
          <li key={from}>
            <span class="flags" aria-hidden="true">
              {bar.incidents > 0 && (bar.incidents > 1 ? `▼${bar.incidents}` : "▼")}
            </span>
            {all === 0 ? (
              columns
            ) : (
              <a href={historyOf({ period: undefined, since: begin, until: new Date(to) }, filter)} title={words} aria-label={words}>
                {columns}
              </a>
            )}
            <span class="label" aria-hidden="true">
              {index % apart === 0 && index + apart / 2 <= bars.length && label}
            </span>
          </li>
        );
      })}
    </ol>
  );
}

function barsOf(events: readonly Happened[], incidents: readonly Incident[], { since, until }: Filter): Bar[] {
  const length = until.getTime() - since.getTime();
  const width = widths.find((one) => length / one <= barsMax) ?? Math.ceil(length / barsMax / dayMs) * dayMs;
  // Bars begin at whole hours and days of this place.
  const offset = since.getTimezoneOffset() * minuteMs;
  const first = Math.floor((since.getTime() - offset) / width) * width + offset;
  const bars: Bar[] = [];
  for (let from = first; from < until.getTime(); from += width)
    bars.push({ from, to: from + width, critical: 0, warning: 0, info: 0, incidents: 0 });
  const at = (time: number) => bars[Math.floor((time - first) / width)];
  for (const happened of events) {
    const bar = at(timeOf(happened));
    if (!bar) continue;
    bar[happened.severity === Severity.CRITICAL ? "critical" : happened.severity === Severity.WARNING ? "warning" : "info"]++;
  }
  for (const begin of incidents.map(beginOf)) {
    const bar = at(begin);
    if (bar) bar.incidents++;
  }
  return bars;
}
