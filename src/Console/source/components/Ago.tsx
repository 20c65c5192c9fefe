import type { Duration, Timestamp } from "@bufbuild/protobuf/wkt";
import { durationMs, timestampDate } from "@bufbuild/protobuf/wkt";
import { signal } from "@preact/signals";
import { clockAheadMs } from "../api/status";

const units = [
  ["d", 86_400],
  ["h", 3_600],
  ["min", 60],
  ["s", 1],
] as const;

/** The time, as often as what is shown of it can change. */
export const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 10_000);

export function lengthWords(seconds: number): string {
  const [unit, size] = units.find(([, size]) => seconds >= size) ?? ["s", 1];
  return `${Math.max(0, Math.floor(seconds / size))} ${unit}`;
}

/** Writes a duration of the API, as "1.2 s". */
export function durationWords(duration: Duration | undefined): string {
  if (!duration) return "";
  const ms = durationMs(duration);
  return ms < 1000 ? `${Math.round(ms)} ms` : ms < 60_000 ? `${+(ms / 1000).toFixed(1)} s` : lengthWords(ms / 1000);
}

/** How long ago something was, by the clocks of the cluster; the exact time is its title. */
export function Ago({ time, suffix = "" }: { time: Timestamp | undefined; suffix?: string }) {
  if (!time) return null;
  const date = timestampDate(time);
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString()}>
      {lengthWords((Math.max(now.value, Date.now()) + clockAheadMs.value - date.getTime()) / 1000)}
      {suffix}
    </time>
  );
}

/** Writes a time of the day, as logs do. */
export const clockWords = (date: Date) => date.toLocaleTimeString(undefined, { hourCycle: "h23" });

/** Writes a time, with its day unless that is today. */
export function momentWords(date: Date): string {
  const isToday = date.toDateString() === new Date().toDateString();
  return `${isToday ? "" : `${date.toLocaleDateString(undefined, { month: "short", day: "numeric" })}, `}${clockWords(date)}`;
}

export const clock = (time: Timestamp | undefined) => (time ? clockWords(timestampDate(time)) : "");
