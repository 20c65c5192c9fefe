// A plan in sentences: what an operator wants to know before they say yes.
import type { MessageInitShape } from "@bufbuild/protobuf";
import { ImpactEffect } from "../../generated/microkernel/v1/impact_pb.js";
import type { GetPlanRequestSchema, GetPlanResponse, PlannedAction, PlanNotice } from "../../generated/microkernel/v1/operation_pb.js";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { naturally } from "../components/words";

export type Supposition = MessageInitShape<typeof GetPlanRequestSchema>;

export interface Summary {
  /** Why the cluster would refuse it, or could not carry it out. */
  obstacles: string[];
  /** What would not run, or not be done, afterwards. */
  losses: string[];
  /** What else would happen to each node and resource. */
  steps: string[];
  /** What does not run now either, and what may be unexpected. */
  remarks: string[];
}

/** Returns the resource that an instance, as "web:1", is of. */
export const resourceOf = (instance: string) => instance.split(":")[0]!;

/** Says what a plan means for resources that stand so now. */
export function summaryOf({ actions, notices, obstacles, assessment }: GetPlanResponse, now: readonly ResourceStatus[]): Summary {
  const byName = new Map(now.map((one) => [one.name, one]));
  const isOld = ({ code, resource }: PlanNotice) => {
    const known = byName.get(resourceOf(resource));
    return code === "no-node" && known?.nodes.length === 0 && !known.disabled;
  };
  const blocked = notices.filter((notice) => (notice.blocked && !isOld(notice)) || notice.code === "cannot-take-over");
  const fenced = actions.filter(({ operation }) => operation === "fence").map(({ node }) => node);
  const losses = blocked.map(({ message }) => message).filter((message) => !obstacles.includes(message));
  const hit = new Set(assessment?.impacts.filter(({ effect }) => effect !== ImpactEffect.CANNOT_LEAVE).map(({ resource }) => resource));
  const steps: string[] = [];
  for (const [name, own] of Map.groupBy(
    actions.filter(({ resource }) => resource),
    ({ resource }) => resourceOf(resource),
  )) {
    const words = resourceWords(own);
    if (words) (hit.has(name) && !blocked.some(({ resource }) => resourceOf(resource) === name) ? losses : steps).push(`${name} ${words}`);
  }
  return {
    obstacles,
    losses: losses.sort(naturally),
    steps: [...fenced.map((node) => `${node} is fenced`), ...steps.sort(naturally)],
    remarks: notices.filter((notice) => !blocked.includes(notice) && notice.code !== "refused").map(({ message }) => message),
  };
}

function placeWords(stops: readonly string[], starts: readonly string[]): string {
  const isRestart = stops.length > 0 && stops.toSorted().join() === starts.toSorted().join();
  if (isRestart) return `restarts on ${stops.join(", ")}`;
  if (stops.length === 1 && starts.length === 1) return `moves from ${stops[0]} to ${starts[0]}`;
  return [stops.length > 0 && `stops on ${stops.join(", ")}`, starts.length > 0 && `starts on ${starts.join(", ")}`]
    .filter(Boolean)
    .join(" and ");
}

function resourceWords(actions: readonly PlannedAction[]): string {
  const on = (operation: string) => actions.filter((action) => action.operation === operation).map((action) => action.node);
  const live = actions.find((action) => action.operation === "migrate_to");
  const words = [
    live ? `moves live from ${live.node} to ${live.peer}` : placeWords(on("stop"), on("start")),
    on("demote").length > 0 && `is demoted on ${on("demote").join(", ")}`,
    on("promote").length > 0 && `is promoted on ${on("promote").join(", ")}`,
  ];
  return words.filter(Boolean).join(", ");
}

/** Steps that can be done at the same time, wave after wave. */
export function waves(actions: readonly PlannedAction[]): PlannedAction[][] {
  const depth = new Map<number, number>();
  const found: PlannedAction[][] = [];
  // The plan lists each step after those that it waits for.
  for (const action of actions) {
    const wave = Math.max(0, ...action.after.map((id) => (depth.get(id) ?? -1) + 1));
    depth.set(action.id, wave);
    (found[wave] ??= []).push(action);
  }
  return found;
}
