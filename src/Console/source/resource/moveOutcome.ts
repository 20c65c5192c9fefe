// A move that was accepted can still fail and fall back, which only its event reports.
import { effect } from "@preact/signals";
import { recentEvents } from "../api/events";
import { told } from "../components/question";

/** The resources and groups that this page has moved, each with the last event before that. */
const awaited = new Map<string, bigint>();

/** Reports it if one of the moves that are about to be requested fails. */
export function awaitMoves(names: readonly string[]): void {
  const known = recentEvents.peek();
  if (!known) return;
  const last = BigInt(Math.max(0, ...known.map(({ sequence }) => Number(sequence))));
  for (const name of names) awaited.set(name, last);
}

effect(() => {
  for (const { code, about, sequence, message } of recentEvents.value ?? []) {
    const name = about?.name ?? "";
    const isNew = sequence > (awaited.get(name) ?? sequence);
    if (isNew && code === "MoveFailed") told.value = { text: message, failed: true };
    if (isNew && (code === "MoveFailed" || code === "MoveFulfilled")) awaited.delete(name);
  }
});
