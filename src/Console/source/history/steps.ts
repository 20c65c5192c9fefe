// The events of an incident as steps in time: what began and ended is one line.
import { timestampMs } from "@bufbuild/protobuf/wkt";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { timeOf, type Happened } from "../api/events";
import { beginOf, namesOf, type Incident } from "../api/incidents";
import { resourceOf } from "../plan/summary";

/** Times are in ms. */
export interface Step {
  at: number;
  /** Unset while it is under way, and for what takes no time. */
  took?: number;
  /** Who recorded it. */
  node: string;
  text: string;
  /** Why, or how it failed. */
  detail: string;
  severity: Severity;
  /** What an agent did, whose output can be read. */
  run?: { resource: string; operation: string };
}

export const subjectOf = ({ about }: Happened) => resourceOf(about?.name ?? "");

/** Returns the events about what an incident names, until its last cause or outage; its causes where they are gone. */
export function eventsOf(incident: Incident, events: readonly Happened[]): readonly Happened[] {
  const { causes, outages } = incident;
  const names = namesOf(incident);
  const begin = beginOf(incident);
  const end = Math.max(begin, ...causes.map(timeOf), ...outages.map(({ until }) => (until ? timestampMs(until) : Infinity)));
  const own = events.filter((one) => timeOf(one) >= begin && timeOf(one) <= end && names.has(subjectOf(one)));
  return own.length > 0 ? own : causes;
}

export function stepsOf(events: readonly Happened[]): Step[] {
  const steps: Step[] = [];
  const underWay = new Map<string, Step>();
  for (const happened of events) {
    const step = stepOf(happened);
    const key = `${step.node} ${step.text}`;
    const begun = /^(Operation|Fencing)(Succeeded|Failed)$/.test(happened.code) ? underWay.get(key) : undefined;
    underWay.delete(key);
    if (begun) Object.assign(begun, { took: step.at - begun.at, severity: step.severity, detail: step.detail || begun.detail });
    else steps.push(step);
    if (happened.code.endsWith("Started")) underWay.set(key, step);
  }
  return steps.sort((one, other) => one.at - other.at);
}

function stepOf(happened: Happened): Step {
  const { code, message, facts, severity, node } = happened;
  const name = happened.about?.name ?? "";
  const step: Step = { at: timeOf(happened), node, text: message, detail: "", severity };
  const operation = facts.operation ?? "monitor";
  const detail = code === "OperationSucceeded" ? "" : message;
  switch (code) {
    case "NodeSilent":
      return {
        ...step,
        at: step.at - Number(facts.silence_ms ?? 0),
        text: `the last heartbeat of ${name} arrives`,
        severity: Severity.INFO,
      };
    case "FencingStarted":
    case "FencingSucceeded":
    case "FencingFailed":
      return { ...step, text: `fence ${name}`, detail };
    case "OperationStarted":
    case "OperationSucceeded":
    case "OperationFailed":
    case "MonitorFailed":
      return { ...step, text: `${operation} ${name}`, detail, run: { resource: name, operation } };
    default:
      return step;
  }
}
