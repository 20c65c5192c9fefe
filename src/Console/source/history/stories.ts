// What happened from the loss of a node, or from the failure of a resource, until everything ran again.
import { timestampMs } from "@bufbuild/protobuf/wkt";
import type { Event as Happened } from "../../generated/microkernel/v1/event_pb.js";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import type { HistoryRecord } from "../../generated/microkernel/v1/history_service_pb.js";

/** A step of a story; times are in ms. */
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

export interface Story {
  /** When the last heartbeat of the node came, or the first thing failed. */
  begin: number;
  /** When the last start ended; undefined while something is under way. */
  end: number | undefined;
  /** Nodes that were lost or fenced. */
  nodes: readonly string[];
  /** Resources that failed by themselves. */
  failed: readonly string[];
  /** Resources that were started, each with where. */
  started: ReadonlyMap<string, string>;
  steps: readonly Step[];
}

/** With nothing under way and no step for so long it is over. */
const calmMs = 10_000;

/** What begins a story. */
const triggers = new Set(["NodeSilent", "NodeLost", "FencingStarted", "MonitorFailed"]);

const steps = new Set([
  ...triggers, "FencingSucceeded", "FencingFailed", "FencingConfirmed", "PowerOnFailed", "TookOver", "RecoveredByOperator",
  "HistoryDropped", "LeaderElected", "QuorumLost", "CutOffFromStorage", "OperationStarted", "OperationSucceeded", "OperationFailed",
]);

/** Ends what a lost node may still run. */
const proofs = new Set(["FencingSucceeded", "FencingConfirmed", "NodeJoined", "NodeLeft"]);

/** Finds the stories in events that are in the order of their time; the newest first. */
export function storiesOf(records: readonly HistoryRecord[]): Story[] {
  const found: Draft[] = [];
  for (const { content, node, time } of records) {
    if (content.case !== "event" || !time) continue;
    const [happened, at] = [content.value, timestampMs(time)];
    const last = found.at(-1);
    const now = last?.isOpenAt(at) ? last : undefined;
    if (proofs.has(happened.code)) now?.settle(happened.about?.name ?? "");
    if (!steps.has(happened.code)) continue;
    if (now) now.add(happened, node, at);
    else if (triggers.has(happened.code)) found.push(new Draft(happened, node, at));
  }
  return found.map((one) => one.finish()).reverse();
}

/** A story as it grows. */
class Draft {
  /** Nodes that may still run anything. */
  readonly unclean = new Set<string>();
  private readonly nodes = new Set<string>();
  private readonly failed = new Set<string>();
  private readonly started = new Map<string, string>();
  private readonly steps: Step[] = [];
  private readonly underWay = new Map<string, Step>();
  private last = 0;

  constructor(happened: Happened, node: string, at: number) {
    this.add(happened, node, at);
  }

  isOpenAt = (at: number) => this.underWay.size + this.unclean.size > 0 || at - this.last < calmMs;

  add(happened: Happened, node: string, at: number): void {
    const { code, message, facts, severity } = happened;
    const name = happened.about?.name ?? "";
    this.last = at;
    const step: Step = { at, node, text: message, detail: "", severity };
    switch (code) {
      case "NodeSilent":
        this.lose(name);
        this.steps.push({ ...step, at: at - Number(facts.silence_ms ?? 0), text: `the last heartbeat of ${name} arrives`, severity: Severity.INFO });
        return;
      case "NodeLost":
        this.lose(name);
        break;
      case "FencingStarted":
        this.lose(name);
        return this.begin(`fence ${name}`, { ...step, text: `fence ${name}`, detail: after(message, ": ") });
      case "FencingSucceeded": case "FencingFailed":
        return this.finishOne(`fence ${name}`, { ...step, text: `fence ${name}`, detail: message });
      case "MonitorFailed":
        this.failed.add(name);
        Object.assign(step, { text: `monitor ${name}`, detail: after(message, ": "), run: { resource: name, operation: "monitor" } });
        break;
      case "OperationStarted": case "OperationSucceeded": case "OperationFailed": {
        const operation = facts.operation ?? "";
        const own = { ...step, text: `${operation} ${name}`, run: { resource: name, operation } };
        if (code === "OperationStarted") return this.begin(`${node} ${own.text}`, { ...own, detail: after(message, ": ") });
        if (code === "OperationSucceeded" && ["start", "promote"].includes(operation)) this.started.set(name, node);
        return this.finishOne(`${node} ${own.text}`, { ...own, detail: code === "OperationFailed" ? after(message, ": ") : "" }, facts.duration_ms);
      }
    }
    this.steps.push(step);
  }

  /** Takes a node as off: nobody will say how what it did has ended. */
  settle(node: string): void {
    this.unclean.delete(node);
    for (const [key, step] of this.underWay) if (step.run && step.node === node) this.underWay.delete(key);
  }

  finish(): Story {
    const all = this.steps.sort((one, other) => one.at - other.at);
    const starts = all.filter(({ run }) => run && ["start", "promote"].includes(run.operation));
    const isOver = this.underWay.size + this.unclean.size === 0;
    return {
      begin: all[0]!.at, nodes: [...this.nodes], failed: [...this.failed], started: this.started, steps: all,
      end: isOver ? Math.max(...(starts.length > 0 ? starts : all).map(({ at, took = 0 }) => at + took)) : undefined,
    };
  }

  private lose(node: string): void {
    this.nodes.add(node);
    this.unclean.add(node);
  }

  private begin(key: string, step: Step): void {
    this.underWay.set(key, step);
    this.steps.push(step);
  }

  /** Ends what began; where the beginning was not recorded, its length says when that was. */
  private finishOne(key: string, end: Step, lengthMs = "0"): void {
    const begun = this.underWay.get(key);
    this.underWay.delete(key);
    if (!begun) this.steps.push({ ...end, at: end.at - Number(lengthMs), took: Number(lengthMs) });
    else Object.assign(begun, { took: end.at - begun.at, severity: end.severity, detail: end.detail || begun.detail });
  }
}

/** Returns what follows the first mark in a text; nothing where it has none. */
const after = (text: string, mark: string) => text.split(mark).slice(1).join(mark);
