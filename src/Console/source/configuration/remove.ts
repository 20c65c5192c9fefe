// Deleting objects, with those that could not stay without them.
import { ObjectService } from "../../generated/microkernel/v1/object_service_pb.js";
import { changed, setting } from "../api/change";
import { objects as service, recipeBook } from "../api/clients";
import { allOf, declared, kindOf, nameOf, referenceOf, titleOf, type Declared } from "../api/objects";
import { go, route } from "../app/route";
import { jobAction } from "../jobs/actions";
import type { Supposition } from "../plan/summary";
import { wordsOf } from "../manifest/help";
import type { Action } from "../components/question";
import { some } from "../components/words";
import { constraintsOf } from "../resource/constraints";
import { databaseOf, reasonsToKeep } from "./parts";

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

const deleteDatabase = (database: string): Action =>
  jobAction(
    "deleteDatabase",
    "Delete",
    {
      title: `Delete the database ${database}?`,
      text: [
        "A job stops all its members, and then deletes all its resources, constraints, passwords and keys.",
        `Its data is kept on the hosts, in /var/lib/postgresql/patroni/${database}.`,
      ],
      typed: database,
    },
    () => ({ database }),
  );

type Reference = { kind?: string; name?: string };

const keyOf = ({ kind, name }: Reference): string => `${kind}/${name}`;

const isGuest = ({ spec }: Declared): boolean => spec.case === "resource" && spec.value.agent === "libvirt:domain";

/** Asks the cluster what goes with a guest. */
async function partsOfGuest(guest: Declared): Promise<Reference[]> {
  const { deleted, mistakes } = await recipeBook.expand({ recipe: { case: "deletedGuest", value: nameOf(guest) } });
  if (mistakes.length > 0) throw new Error(mistakes.flatMap(({ message, details }) => [message, ...details]).join(". "));
  return deleted.map(({ kind, name }) => ({ kind, name }));
}

/** Deletes objects, named as "Resource/web", all or none. */
export function remove(titles: readonly string[]): Action {
  const chosen = titles.flatMap((title) => declared.value?.get(title) ?? []);
  const [database, ...others] = new Set(chosen.map(databaseOf));
  return database && others.length === 0 ? deleteDatabase(database) : removeObjects(chosen);
}

function removeObjects(chosen: readonly Declared[]): Action {
  const { gone, shrunk } = extentOf(chosen);
  const guests = chosen.filter(isGuest);

  async function suppose(): Promise<Supposition> {
    const all = [...gone.map(referenceOf), ...(await Promise.all(guests.map(partsOfGuest))).flat()];
    return { objects: shrunk, deleted: [...new Map(all.map((one) => [keyOf(one), one])).values()] };
  }

  function explain({ deleted = [] }: Supposition): string[] {
    const others = deleted.filter((one) => !chosen.map(titleOf).includes(keyOf(one)));
    const words = others.map(({ kind = "", name }) => `${wordsOf(kind).toLowerCase()} ${name}`);
    return words.length > 0 ? [`Deleted with it: ${words.join(", ")}.`] : [];
  }

  const names = chosen.map(nameOf);
  const kinds = [...new Set(chosen.map(kindOf))];
  const reasons = reasonsToKeep(gone);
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
              ...(guests.length > 0
                ? ["A guest's volumes are deleted with it. Their data is kept until you destroy it on the Storage page."]
                : []),
            ],
            dangers: fencingDangers(gone),
            suppose,
            explain,
            ...(kinds.some((kind) => typedKinds.includes(kind)) && { typed: names.length === 1 ? names[0]! : `delete ${names.length}` }),
          },
    run: async (_, { previewDigest, supposed }) => {
      const { deleted = [] } = supposed ?? (await suppose());
      if (shrunk.length > 0) await service.apply({ objects: shrunk, prune: deleted, previewDigest });
      else await service.delete({ objects: deleted, previewDigest });
      const [page = "", name = ""] = route.value;
      if (["resource", "group"].includes(page) && deleted.some((one) => one.name === name && one.kind?.toLowerCase() === page))
        go("resources");
      return `Deleted: ${some(names, "object")}.`;
    },
  };
}
