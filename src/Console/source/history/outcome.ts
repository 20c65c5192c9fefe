// How an incident ended, in a line. It is green only when everything is known to have run again.
import { timestampFromMs } from "@bufbuild/protobuf/wkt";
import { HistoryKind } from "../../generated/microkernel/v1/history_service_pb.js";
import { timeOf, type Happened } from "../api/events";
import { clockAheadMs } from "../api/status";
import { useAnswer, type Answer } from "../api/useAnswer";
import { lengthWords, momentWords, now } from "../components/Ago";
import type { DisplayState } from "../components/displayState";
import { naturally, some } from "../components/words";
import { resourceOf } from "../plan/summary";
import { calmMs, isStart, subjectOf, type Incident } from "./incidents";
import { clones } from "./recent";
import { readRecords } from "./records";

export const secondsWords = (ms: number) => (ms < 100_000 ? `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 1)} s` : lengthWords(ms / 1000));

export function titleOf({ nodes, withoutQuorum, failed, events }: Incident): string {
  const isLost = events.some(({ code }) => ["NodeSilent", "NodeLost"].includes(code));
  return (
    [
      withoutQuorum.length > 0 && `${some(withoutQuorum, "node")} lost the quorum`,
      nodes.length > 0 && `${some(nodes, "node")} ${nodes.length === 1 ? "was" : "were"} ${isLost ? "lost" : "fenced"}`,
    ]
      .filter(Boolean)
      .join("; ") || `${some(failed, "resource")} failed`
  );
}

export interface Outcome extends DisplayState {
  /** All that did not run again within the incident. */
  lost: readonly string[];
}

/** Says how an incident ended; `events` has what followed it too. */
export function useOutcome(incident: Incident, events: readonly Happened[]): Outcome {
  const { begin, last, nodes, withoutQuorum } = incident;
  const isCalm = now.value + clockAheadMs.value > last + calmMs;
  // No event says that a resource of a lost node found no other: only the leader's plans do.
  const unplaced = useAnswer(
    nodes.length + withoutQuorum.length > 0 ? `${begin}` : "",
    async ({ signal }) => {
      const [before, after] = await Promise.all([readUnplaced(0, begin, signal), readUnplaced(begin, last + calmMs, signal)]);
      return after.filter((name) => !before.includes(name));
    },
    `${last} ${isCalm}`,
  );
  return outcomeOf(incident, nodes.length + withoutQuorum.length > 0 ? unplaced : { value: [] }, events);
}

/** Returns what the last plan of a time leaves without a node, or without its promoted role. */
async function readUnplaced(since: number, until: number, signal: AbortSignal): Promise<string[]> {
  const times = { since: timestampFromMs(since), until: timestampFromMs(until) };
  const {
    records: [record],
  } = await readRecords({ ...times, kind: HistoryKind.PLAN, newestFirst: true, limit: 1 }, signal);
  const notices = record?.content.case === "plan" ? (record.content.value.plan?.notices ?? []) : [];
  return notices.filter(({ code }) => ["no-node", "none-promoted"].includes(code)).map(({ resource }) => resourceOf(resource));
}

function outcomeOf(
  { begin, last, end, started, down, withoutQuorum }: Incident,
  unplaced: Answer<string[]>,
  events: readonly Happened[],
): Outcome {
  const lost = [...new Set([...down.keys(), ...(unplaced.value ?? [])])].sort(naturally);
  const placeOf = (name: string) => (clones.value.has(name) ? down.get(name) : undefined);
  const later = lost.length === 0 ? [] : events.filter((one) => timeOf(one) > last && isStart(one));
  const back = new Map(
    lost.map((name) => [name, later.find((one) => subjectOf(one) === name && (placeOf(name) ?? one.node) === one.node)]),
  );
  const named = (all: readonly string[]) =>
    some(
      all.map((name) => (placeOf(name) ? `${name} on ${placeOf(name)}` : name)),
      "resource",
    );
  const verb = (all: readonly string[]) => (all.length === 1 ? "was" : "were");
  const [never, late] = [lost.filter((name) => !back.get(name)), lost.filter((name) => back.get(name))];
  const running = [...started].filter(([name]) => !lost.includes(name));
  const parts = [
    never.length > 0 && `${named(never)} ${verb(never)} not started again`,
    late.length > 0 &&
      `${named(late)} ${verb(late)} down until ${momentWords(new Date(Math.max(...late.map((name) => timeOf(back.get(name)!)))))}`,
    end === undefined
      ? "not finished"
      : running.length > 0 &&
        `${some(
          running.map(([name]) => name),
          "resource",
        )} running on ${some([...new Set(running.map(([, node]) => node))], "node")} after ${secondsWords(end - begin)}`,
    unplaced.failure && "without the journal it is not known whether all ran again",
  ].filter(Boolean);
  const word =
    parts.join("; ") || (withoutQuorum.length > 0 ? "the quorum came back" : unplaced.value ? "nothing had to be started elsewhere" : "");
  if (never.length > 0 || end === undefined) return { word, lost, tone: "bad", shape: "cross" };
  if (late.length + withoutQuorum.length > 0 || unplaced.failure) return { word, lost, tone: "uneasy", shape: "half" };
  return unplaced.value ? { word, lost, tone: "good", shape: "full" } : { word, lost, tone: "faint", shape: "question" };
}
