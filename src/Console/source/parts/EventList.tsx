import { timestampDate } from "@bufbuild/protobuf/wkt";
import { useEffect, useState } from "preact/hooks";
import type { Event as Happened } from "../../generated/microkernel/v1/event_pb.js";
import { events, patient } from "../api/clients";
import { clockWords } from "./Ago";
import { Mark } from "./Mark";
import { ofSeverity } from "./stand";

const keptMax = 50;
const retryMs = 2_000;

/** The last events, the newest first, as they come; with `kind` and `name` those about one thing. */
export function EventList({ kind, name }: { kind?: string; name?: string }) {
  const [kept, setKept] = useState<readonly Happened[]>();
  useEffect(() => {
    const end = new AbortController();
    void follow(kind && name ? { kind, name } : undefined, setKept, end.signal);
    return () => end.abort();
  }, [kind, name]);
  if (!kept) return <p class="faint">Reading …</p>;
  if (kept.length === 0) return <p>Nothing is on record.</p>;
  return (
    <ol class="events">
      {kept.map((happened) => (
        <li key={String(happened.sequence)}>
          <Time happened={happened} />
          <Mark {...ofSeverity(happened.severity)} />
          <span><span class="hidden">{ofSeverity(happened.severity).word}: </span>{happened.message}</span>
        </li>
      ))}
    </ol>
  );
}

function Time({ happened }: { happened: Happened }) {
  if (!happened.time) return <span />;
  const date = timestampDate(happened.time);
  const isToday = date.toDateString() === new Date().toDateString();
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString()}>
      {isToday ? clockWords(date) : date.toLocaleDateString(undefined, { month: "short", day: "numeric" })}
    </time>
  );
}

async function follow(
  about: { kind: string; name: string } | undefined, show: (events: readonly Happened[]) => void, stop: AbortSignal,
): Promise<void> {
  let kept: readonly Happened[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Many come at the same time, at first and when a node is lost.
  const showSoon = () => (timer ??= setTimeout(() => {
    timer = undefined;
    if (!stop.aborted) show(kept);
  }, 50));
  while (!stop.aborted) {
    try {
      showSoon();
      const after = kept[0]?.sequence ?? 0n;
      for await (const { event } of events.listEvents({ follow: true, after, about, limit: keptMax }, { ...patient, signal: stop })) {
        if (event) kept = [event, ...kept].slice(0, keptMax);
        showSoon();
      }
    } catch {
      // The status says when the node is gone.
    }
    if (!stop.aborted) await new Promise((resolve) => setTimeout(resolve, retryMs));
  }
}
