// Which resources are shown.
import { signal } from "@preact/signals";
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { declared, descriptionOf, labelsOf } from "../api/objects";
import { resources } from "../api/status";
import { needsAttention } from "../components/displayState";
import { isImplied, natureOf } from "./database";

export type Choice = "all" | "attention" | "active" | "stopped";

export const words = signal("");
export const choice = signal<Choice>("all");
/** Only what runs on this node; empty: all. */
export const place = signal("");

/** Groups that are open or closed by hand; others follow their number. */
export const opened = signal<ReadonlyMap<string, boolean>>(new Map());

/** Returns the resources that fit. Each word must be in the name, group, agent, a node, the description or a label, as `tier=web`. */
export function fitting(): readonly ResourceStatus[] {
  const wanted = words.value.toLowerCase().split(/\s+/).filter(Boolean);
  if (wanted.length === 0 && choice.value === "all" && !place.value) return resources.value.filter((one) => !isImplied(one));
  return resources.value.filter(
    (one) => (!place.value || one.nodes.includes(place.value)) && fitsChoice(one) && wanted.every((word) => textOf(one).includes(word)),
  );
}

function fitsChoice(one: ResourceStatus): boolean {
  switch (choice.value) {
    case "attention":
      return needsAttention(one);
    case "active":
      return one.nodes.length > 0;
    case "stopped":
      return one.nodes.length === 0;
    default:
      return true;
  }
}

function textOf(one: ResourceStatus): string {
  const notes = [`Resource/${one.name}`, `Group/${one.group}`]
    .map((title) => declared.value?.get(title))
    .flatMap((object) => [descriptionOf(object), ...labelsOf(object)]);
  return [one.name, one.group, one.agent, natureOf(one), ...one.nodes, ...notes].join(" ").toLowerCase();
}
