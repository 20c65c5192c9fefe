// Deleting objects, with those that could not stay without them.
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { changed, setting } from "../api/change";
import { objects as service } from "../api/clients";
import { allOf, declared, kindOf, nameOf, referenceOf, titleOf, type Declared } from "../api/objects";
import { go, route } from "../app/route";
import { wordsOf } from "../manifest/help";
import type { Action } from "../components/question";
import { some } from "../components/words";
import { constraintsOf } from "../resource/constraints";
import { reasonsToKeep, volumesLeftBy } from "./parts";

const meanings: Record<string, string> = {
  Resource: "A resource is stopped first. Its data is not touched.",
  Group: "The group's members remain as separate resources.",
  Secret: "The values of a secret cannot be recovered.",
  Ring: "Heartbeats no longer travel on that network.",
  Alert: "Nothing is sent there any more.",
};

/** Deleting these loses more than a form can put back. */
const typedKinds = ["Resource", "Group", "Secret", "Ring", "FenceDevice", "FencingLevel"];

/** Returns all that is deleted, and the groups that lose members. */
function extentOf(chosen: readonly Declared[]): { gone: Declared[]; shrunk: Declared[] } {
  const namesOf = (kind: string, all = chosen) => all.filter((one) => kindOf(one) === kind).map(nameOf);
  const [resources, devices] = [namesOf("Resource"), namesOf("FenceDevice")];
  const groups = allOf("group")
    .filter(({ object, spec }) => !chosen.includes(object) && spec.members.some((name) => resources.includes(name)))
    .map(({ object, spec }) => ({ object, members: spec.members.filter((name) => !resources.includes(name)) }));
  const named = [...chosen, ...groups.filter(({ members }) => members.length === 0).map(({ object }) => object)];
  // A level without one of its devices would call a node off that has another power supply.
  const levels = allOf("fencingLevel")
    .filter(({ spec }) => spec.devices.some(({ device }) => devices.includes(device)))
    .map(({ object }) => object);
  return {
    gone: [...new Set([...named, ...[...resources, ...namesOf("Group", named)].flatMap(constraintsOf), ...levels])],
    shrunk: groups.filter(({ members }) => members.length > 0).map(({ object, members }) => changed(object, setting({ members }))),
  };
}

/** Says which nodes would be left without a way to fence them. */
function fencingDangers(gone: readonly Declared[]): string[] {
  const levels = Map.groupBy(allOf("fencingLevel"), ({ spec }) => spec.node);
  const open = [...levels].filter(([, own]) => own.every(({ object }) => gone.includes(object))).map(([node]) => node);
  return open.length > 0
    ? [`Afterwards no device can fence ${open.join(", ")}: if such a host is lost, its resources are not started elsewhere.`]
    : [];
}

/** Deletes objects, named as "Resource/web", all or none. */
export function remove(titles: readonly string[]): Action {
  const chosen = titles.flatMap((title) => declared.value?.get(title) ?? []);
  const { gone, shrunk } = extentOf(chosen);
  const deleted = gone.map(referenceOf);
  const names = chosen.map(nameOf);
  const kinds = [...new Set(chosen.map(kindOf))];
  const others = gone.filter((one) => !titles.includes(titleOf(one))).map((one) => `${wordsOf(kindOf(one)).toLowerCase()} ${nameOf(one)}`);
  const [reasons, volumes] = [reasonsToKeep(gone), volumesLeftBy(gone)];
  const refusal = { title: `${some(names, "object")} cannot be deleted here`, text: reasons, isRefused: true };
  return {
    label: "Delete",
    needs: ObjectService.method.delete,
    question:
      reasons.length > 0
        ? refusal
        : {
            title: `Delete ${some(names, "object")}?`,
            text: [
              ...(names.length > 3 ? [`These are: ${names.join(", ")}.`] : []),
              ...kinds.flatMap((kind) => meanings[kind] ?? []),
              ...(others.length > 0 ? [`Deleted with it: ${others.join(", ")}.`] : []),
              ...(volumes.length > 0 ? [`These volumes stay, as resources of their own: ${volumes.join(", ")}.`] : []),
            ],
            dangers: fencingDangers(gone),
            suppose: () => ({ objects: shrunk, deleted }),
            ...(kinds.some((kind) => typedKinds.includes(kind)) && { typed: names.length === 1 ? names[0]! : `delete ${names.length}` }),
          },
    run: async () => {
      await (shrunk.length > 0 ? service.apply({ objects: shrunk, prune: deleted }) : service.delete({ objects: deleted }));
      const [page = "", name = ""] = route.value;
      if (["resource", "group"].includes(page) && deleted.some((one) => one.name === name && one.kind.toLowerCase() === page))
        go("resources");
      return `Deleted: ${some(names, "object")}.`;
    },
  };
}
