// All that needs somebody, and the cluster's health, as its status says them.
import { computed } from "@preact/signals";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import type { Problem, ProblemReference } from "../../generated/microkernel/v1/status_pb.js";
import { head, lostSince } from "../api/status";
import type { DisplayState } from "../components/displayState";

/** The worst first. */
export const problems = computed(() => head.value?.problems ?? []);

const keyOf = ({ code, about }: Problem | ProblemReference) => `${code} ${about?.kind}/${about?.name}`;
const byCause = computed(() => Map.groupBy(problems.value, ({ causedBy }) => (causedBy ? keyOf(causedBy) : "")));

export const consequencesOf = (cause: Problem) => byCause.value.get(keyOf(cause)) ?? [];

/** A cause is as bad as the worst that follows from it. */
export const severityOf = (cause: Problem): Severity => Math.max(cause.severity, ...consequencesOf(cause).map(({ severity }) => severity));

/** The problems that follow from no other. */
export const causes = computed(() => (byCause.value.get("") ?? []).toSorted((one, other) => severityOf(other) - severityOf(one)));

export const problemsOf = (resource: string) => problems.value.filter(({ about }) => about?.kind === "Resource" && about.name === resource);

/** The first thing that somebody wants to know: whether all is well. */
export const health = computed<DisplayState>(() => {
  if (lostSince.value || !head.value) return { word: "Not connected", tone: "faint", shape: "question" };
  if (!head.value.health) return { word: "This node's version gives no verdict", tone: "faint", shape: "question" };
  const { severity, allWell, headline: word } = head.value.health;
  if (allWell) return { word, tone: "good", shape: "full" };
  return severity === Severity.CRITICAL ? { word, tone: "bad", shape: "cross" } : { word, tone: "uneasy", shape: "half" };
});
