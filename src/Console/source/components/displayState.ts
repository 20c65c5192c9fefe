// How things stand, in a word, a tone and a shape: a colour alone never says anything. The words are those of `mkctl status`.
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { Availability } from "../../generated/microkernel/v1/health_pb.js";
import { NotificationState } from "../../generated/microkernel/v1/notification_pb.js";
import {
  DriverState,
  NodeState,
  RunState,
  type DriverStatus,
  type FenceDeviceStatus,
  type InstanceStatus,
  type NodeStatus,
  type ResourceStatus,
} from "../../generated/microkernel/v1/status_pb.js";
import type { Incident } from "../api/incidents";
import { head, lostSince } from "../api/status";

export type Tone = "good" | "uneasy" | "bad" | "faint";
export type Shape = "full" | "diamond" | "half" | "cross" | "question" | "empty";

export interface DisplayState {
  word: string;
  tone: Tone;
  shape: Shape;
}

const displayState = (word: string, tone: Tone, shape: Shape): DisplayState => ({ word, tone, shape });

const unknown = displayState("unknown", "uneasy", "question");

const nodeStates: Partial<Record<NodeState, DisplayState>> = {
  [NodeState.ONLINE]: displayState("online", "good", "full"),
  [NodeState.JOINING]: displayState("joining", "uneasy", "half"),
  [NodeState.UNCLEAN]: displayState("unclean", "bad", "question"),
  [NodeState.OFFLINE]: displayState("offline", "bad", "cross"),
};

const runStates: Partial<Record<RunState, DisplayState>> = {
  [RunState.STARTED]: displayState("started", "good", "full"),
  [RunState.STOPPED]: displayState("stopped", "uneasy", "empty"),
  [RunState.STARTING]: displayState("starting", "uneasy", "half"),
  [RunState.STOPPING]: displayState("stopping", "uneasy", "half"),
  [RunState.PROMOTING]: displayState("promoting", "uneasy", "half"),
  [RunState.DEMOTING]: displayState("demoting", "uneasy", "half"),
  [RunState.MIGRATING]: displayState("migrating", "uneasy", "half"),
  [RunState.FAILED]: displayState("failed", "bad", "cross"),
  [RunState.UNCLEAN]: displayState("unclean", "bad", "question"),
};

const faults: Partial<Record<Availability, DisplayState>> = {
  [Availability.DEGRADED]: displayState("degraded", "uneasy", "half"),
  [Availability.DOWN]: displayState("down", "bad", "cross"),
  [Availability.UNKNOWN]: unknown,
};

const driverStates: Partial<Record<DriverState, DisplayState>> = {
  [DriverState.ACTIVE]: displayState("active", "good", "full"),
  [DriverState.OBSERVER]: displayState("observer", "faint", "half"),
  [DriverState.UNREACHABLE]: displayState("unreachable", "bad", "cross"),
  [DriverState.REFUSED]: displayState("refused", "bad", "cross"),
};

const severityStates: Partial<Record<Severity, DisplayState>> = {
  [Severity.CRITICAL]: displayState("critical", "bad", "cross"),
  [Severity.WARNING]: displayState("warning", "uneasy", "half"),
  [Severity.INFO]: displayState("info", "faint", "empty"),
};

/** While no node answers, nothing is known but how it was. */
export const aged = (last: DisplayState): DisplayState =>
  lostSince.value ? displayState(last.word.startsWith("was ") ? last.word : `was ${last.word}`, "faint", "question") : last;

export const ofNode = (node: NodeStatus) => aged(lastOfNode(node));

function lastOfNode(node: NodeStatus): DisplayState {
  const now = nodeStates[node.state] ?? unknown;
  if (node.fencing) return displayState("being fenced", "bad", "half");
  // A node without quorum knows of others only how they were.
  if (head.value?.quorate === false && node.name !== head.value.node) return displayState(`was ${now.word}`, "uneasy", "question");
  const verdict = faults[node.verdict?.availability ?? Availability.UNSPECIFIED];
  if (node.state === NodeState.ONLINE && verdict) return verdict;
  if (node.state === NodeState.ONLINE && node.standby) return displayState("standby", "uneasy", "empty");
  return node.state === NodeState.OFFLINE && node.mayPowerOff ? displayState("out of service", "faint", "empty") : now;
}

export const ofDriver = (driver: DriverStatus) =>
  aged(driver.idle ? displayState("idle", "faint", "empty") : (driverStates[driver.state] ?? unknown));

export const ofSeverity = (severity: Severity): DisplayState => severityStates[severity] ?? severityStates[Severity.WARNING]!;

export const ofInstance = (instance: InstanceStatus) => aged(lastOfInstance(instance));

function lastOfInstance(instance: InstanceStatus): DisplayState {
  if (instance.state !== RunState.STARTED) return runStates[instance.state] ?? unknown;
  if (instance.notWatchedSince) return displayState(instance.promoted ? "was promoted" : "was started", "uneasy", "question");
  return instance.promoted ? displayState("promoted", "good", "diamond") : runStates[RunState.STARTED]!;
}

/** How a resource stands on one node: no better than its verdict. */
export function ofResourceOn({ instances, verdict }: ResourceStatus, node: string): DisplayState {
  const fault = faults[verdict?.availability ?? Availability.UNSPECIFIED];
  return together([...instances.filter((one) => one.node === node).map(ofInstance), ...(fault ? [aged(fault)] : [])]);
}

export const ofResource = (resource: ResourceStatus) => aged(lastOfResource(resource));

function lastOfResource(resource: ResourceStatus): DisplayState {
  const now = runStates[resource.state] ?? unknown;
  if (head.value?.quorate === false && !resource.disabled && !resource.nodes.includes(head.value.node))
    return resource.instances.length > 0
      ? displayState(`was ${now.word}`, "uneasy", "question")
      : displayState(`not on ${head.value.node}`, "uneasy", "question");
  if (head.value?.problems.some(({ code, about }) => code === "MK-DRBD-SPLIT-BRAIN" && about?.name === resource.name))
    return displayState("split brain", "bad", "cross");
  const judged = byVerdict(resource, now);
  return resource.managed ? judged : displayState(`${judged.word}, unmanaged`, judged.tone === "bad" ? "bad" : "uneasy", judged.shape);
}

/** The verdict gives the colour, and also the word where "started" would mislead. */
function byVerdict({ verdict, state, disabled }: ResourceStatus, now: DisplayState): DisplayState {
  const availability = verdict?.availability ?? Availability.UNSPECIFIED;
  if (availability === Availability.STOPPED) return displayState(disabled ? "disabled" : "stopped", "faint", "empty");
  if (state === RunState.STARTED) return faults[availability] ?? now;
  return availability === Availability.DOWN ? displayState(now.word, "bad", "cross") : now;
}

/** An incident is green only when it is over and every resource was recovered. */
export function ofIncident({ state, effect, outages, problems }: Incident): DisplayState {
  if (outages.some(({ until }) => !until) || problems.some(({ severity }) => severity === Severity.CRITICAL))
    return displayState(effect || "not over", "bad", "cross");
  if (state === NotificationState.OPEN) return displayState(effect || "not over", "uneasy", "half");
  return outages.every(({ node }) => node) ? displayState(effect || "over", "good", "full") : displayState(effect, "uneasy", "half");
}

export function ofFenceDevice(device: FenceDeviceStatus | undefined): DisplayState {
  if (!device?.took) return aged(displayState("not checked yet", "uneasy", "question"));
  if (head.value?.quorate === false) return aged(displayState("not checked without a quorum", "uneasy", "question"));
  const isSlow = head.value?.problems.some(({ code, about }) => code === "MK-FENCE-DEVICE-SLOW" && about?.name === device.name);
  if (isSlow && !device.reason) return aged(displayState("answering slowly", "uneasy", "half"));
  return aged(device.reason ? displayState("not answering", "bad", "cross") : displayState("answering", "good", "full"));
}

const weights = { bad: 3, uneasy: 2, good: 1, faint: 0 };

/** How several stand, as the worst of them does. */
export const together = (states: readonly DisplayState[]): DisplayState =>
  states.reduce((worst, one) => (weights[one.tone] > weights[worst.tone] ? one : worst), states[0] ?? unknown);

/** Whether somebody should look at it. */
export const needsAttention = (resource: ResourceStatus) =>
  resource.failures.length > 0 || ["uneasy", "bad"].includes(lastOfResource(resource).tone);
