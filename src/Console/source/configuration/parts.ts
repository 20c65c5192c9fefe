// Resources that are parts of something larger, which would be left broken without them.
import { allOf, kindOf, nameOf, type Declared } from "../api/objects";
import { resources } from "../api/status";
import { listOf } from "../storage/kinds";

/** Returns the pools and volumes that a resource names. The cluster does not check such parameters. */
function storageOf({ agent, parameters }: { agent: string; parameters: Record<string, string> }): string[] {
  const names = { "drbd:volume": ["pool"], "libvirt:domain": ["volumes", "added-volumes", "state-volume"] }[agent] ?? [];
  return names.flatMap((name) => listOf(parameters[name] ?? ""));
}

/** Returns the database that a resource is a part of. */
export const databaseOf = (object: Declared): string | undefined =>
  kindOf(object) === "Resource" ? resources.value.find(({ name }) => name === nameOf(object))?.database?.name : undefined;

/** Says why objects cannot be deleted by themselves, and what to do instead; empty if they can. */
export function reasonsToKeep(gone: readonly Declared[]): string[] {
  const names = gone.filter((one) => kindOf(one) === "Resource").map(nameOf);
  const databases = new Set(gone.flatMap((one) => databaseOf(one) ?? []));
  return [
    ...[...databases].map(
      (name) => `The database ${name} consists of several resources, which must stop in the right order. Delete it by itself.`,
    ),
    ...allOf("resource")
      .filter(({ name }) => !names.includes(name))
      .flatMap(({ name, spec }) =>
        storageOf(spec)
          .filter((used) => names.includes(used))
          .map((used) => `${name} keeps its data in ${used}. Delete ${name} first, or both together.`),
      ),
  ];
}
