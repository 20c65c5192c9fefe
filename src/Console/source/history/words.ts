// What records say, in a line, as `mkctl history` has it.
import type { AuditRecord } from "../../generated/microkernel/v1/audit_pb.js";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import type { AgentRun, HistoryRecord } from "../../generated/microkernel/v1/history_service_pb.js";
import type { GetPlanResponse } from "../../generated/microkernel/v1/operation_pb.js";
import { kindOf, nameOf } from "../api/objects";
import { differencesOf } from "../manifest/differences";
import { byLines } from "../manifest/lines";
import { durationWords } from "../components/Ago";
import { ofSeverity, type DisplayState } from "../components/displayState";

/** Whether an agent found or did what is as it should be. */
export const isGood = ({ outcome, interval }: AgentRun) => outcome === "ok" || (outcome === "not running" && !interval);

export function displayStateOf({ content }: HistoryRecord): DisplayState {
  switch (content.case) {
    case "event":
      return {
        ...ofSeverity(content.value.severity),
        word: content.value.severity === Severity.INFO ? "event" : ofSeverity(content.value.severity).word,
      };
    case "operation":
      return isGood(content.value) ? { word: "agent", tone: "faint", shape: "empty" } : { word: "agent", tone: "uneasy", shape: "half" };
    case "change":
      return { word: "change", tone: "faint", shape: "diamond" };
    default:
      return { word: "plan", tone: "faint", shape: "full" };
  }
}

export function wordsOf({ content }: HistoryRecord): string {
  switch (content.case) {
    case "event":
      return content.value.message;
    case "operation":
      return `${content.value.operation} of ${content.value.resource}: ${endOf(content.value)}`;
    case "change":
      return changeWords(content.value);
    case "plan":
      return content.value.plan ? planWords(content.value.plan) : "";
    default:
      return "A newer version recorded this.";
  }
}

/** Says how an operation ended: "failed after 30 s of at most 40 s, exit code 1: no route to host". */
export function endOf(run: AgentRun): string {
  return [
    `${run.outcome} after ${durationWords(run.took) || "0 ms"}`,
    !isGood(run) && run.timeout ? ` of at most ${durationWords(run.timeout)}` : "",
    run.exitCode === 0 ? "" : `, exit code ${run.exitCode}`,
    run.reason && `: ${run.reason}`,
  ].join("");
}

function changeWords({ who, origin, outcome, changes, action, target, detail }: AuditRecord): string {
  const by = !who ? "somebody" : ["", "local"].includes(origin) ? who : `${who} from ${origin}`;
  const what = changes
    .map((change) => {
      const title = `${kindOf((change.new ?? change.old)!)} ${nameOf((change.new ?? change.old)!)}`;
      if (!change.old || !change.new) return `${title} ${change.old ? "deleted" : "created"}`;
      return `${title} ${differencesOf(change.old, change.new)
        .map(byLines)
        .map(({ path, before, after }) => `${path}: ${before ?? "default"} → ${after ?? "default"}`)
        .join(", ")}`;
    })
    .join("; ");
  return `${by}${["", "OK"].includes(outcome) ? "" : ` (refused: ${outcome})`}: ${what || `${action.split("/").at(-1)} ${target} ${detail}`.trimEnd()}`;
}

function planWords({ actions, notices }: GetPlanResponse): string {
  const steps = actions
    .filter((action) => !action.underWay)
    .map(({ operation, resource, node, reason }) => `${operation} ${resource ? `${resource} on ` : ""}${node} (${reason})`);
  return [...steps, ...notices.filter((one) => one.blocked).map((one) => `held up: ${one.message}`)].join("; ") || "nothing to do";
}
