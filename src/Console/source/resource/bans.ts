// A ban is a Location with -INFINITY, named as `mkctl ban` names it: each takes back the other's.
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { object } from "../api/change";
import { objects } from "../api/clients";
import { allOf, referenceOf } from "../api/objects";
import { nodes } from "../api/status";
import { stopping } from "../configuration/actions";
import { infinity } from "../manifest/scalars";
import type { Action } from "../components/question";
import { some } from "../components/words";
import { placesOf, type Whole } from "./whole";

const prefix = "cli-ban-";

export const bansOf = (names: readonly string[]) =>
  allOf("location").filter(({ name, spec }) => name.startsWith(prefix) && names.includes(spec.resource));

export function ban(wholes: readonly Whole[]): Action {
  const names = wholes.map(({ name }) => name);
  const here = wholes.flatMap(placesOf);
  const hosts = nodes.value
    .filter(({ witness }) => !witness)
    .map(({ name }) => name)
    .sort((one, other) => Number(here.includes(other)) - Number(here.includes(one)));
  const bans = (node: string) =>
    names.map((resource) => object(`${prefix}${resource}-on-${node}`, { case: "location", value: { resource, node, score: -infinity } }));
  return {
    label: "Ban from a node",
    needs: ObjectService.method.apply,
    question: {
      title: `Keep ${some(names, "resource")} off a node?`,
      text: ["The ban lasts until somebody lifts it, even if no other node is left."],
      choice: { label: "Node", options: hosts.map((name) => ({ value: name, label: name })) },
      suppose: (node) => ({ objects: bans(node), ...stopping(names, node) }),
    },
    run: async (node, { previewDigest }) => {
      await objects.apply({ objects: bans(node), previewDigest });
      return `Banned from ${node}: ${some(names, "resource")}.`;
    },
  };
}

export function unban(wholes: readonly Whole[]): Action {
  const names = wholes.map(({ name }) => name);
  const bans = bansOf(names);
  const deleted = bans.map((one) => referenceOf(one.object));
  const places = some([...new Set(bans.map(({ spec }) => spec.node))], "node");
  return {
    label: "Lift bans",
    needs: ObjectService.method.delete,
    question: { title: `Let ${some(names, "resource")} run on ${places} again?`, text: [], suppose: () => ({ deleted }) },
    run: async (_, { previewDigest }) => {
      await objects.delete({ objects: deleted, previewDigest });
      return `No longer banned from ${places}: ${some(names, "resource")}.`;
    },
  };
}
