// What is started, stopped and moved by its name: a group, or a resource.
import { computed } from "@preact/signals";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { specOf } from "../api/objects";
import { resources } from "../api/status";
import { to } from "../app/route";
import { ofResource, together } from "../components/displayState";
import { isImplied } from "./database";

export interface Whole {
  kind: "resource" | "group";
  name: string;
  members: readonly ResourceStatus[];
}

export const alone = (resource: ResourceStatus): Whole => ({ kind: "resource", name: resource.name, members: [resource] });

/** Returns the groups among some resources, and those that are in none. */
export const wholesOf = (all: readonly ResourceStatus[]): Whole[] =>
  [...Map.groupBy(all, (one) => one.group || one.name)].map(([name, members]) => ({
    kind: members[0]!.group ? "group" : "resource",
    name,
    members,
  }));

export const wholes = computed(() => wholesOf(resources.value.filter((one) => !isImplied(one))));

/** Finds one by its name; it has no members where there is none. */
export function wholeOf(name: string): Whole {
  const members = resources.value.filter((one) => one.name === name || one.group === name);
  return { kind: members[0]?.group === name ? "group" : "resource", name, members };
}

export const titleOfWhole = ({ kind, name }: Whole) => `${kind === "group" ? "Group" : "Resource"}/${name}`;

export const specOfWhole = ({ kind, name }: Whole) => specOf(kind, name);

export const pageOf = (name: string) => to(specOf("group", name) ? "group" : "resource", name);

export const displayStateOf = ({ members }: Whole) => together(members.map(ofResource));

export const placesOf = ({ members }: Whole) => [...new Set(members.flatMap((one) => one.nodes))];

export const promotedOn = ({ members }: Whole) => [
  ...new Set(members.flatMap(({ instances }) => instances.filter((one) => one.promoted).map((one) => one.node))),
];
