// Resources that are parts of something larger, which would be left broken without them.
import { allOf, declared, kindOf, nameOf, type Declared } from "../api/objects";
import { resources } from "../api/status";
import { listOf } from "../storage/kinds";

/** Returns the pools and volumes that a resource names. The cluster does not check such parameters. */
function storageOf({ agent, parameters }: { agent: string; parameters: Record<string, string> }): string[] {
  const names = { "drbd:volume": ["pool"], "libvirt:domain": ["volumes", "state-volume"] }[agent] ?? [];
  return names.flatMap((name) => listOf(parameters[name] ?? ""));
}

/** Says why objects cannot be deleted by themselves, and what to do instead; empty if they can. */
export function reasonsToKeep(gone: readonly Declared[]): string[] {
  const names = gone.filter((one) => kindOf(one) === "Resource").map(nameOf);
  const databases = new Set(resources.value.filter(({ name }) => names.includes(name)).flatMap(({ database }) => database?.name ?? []));
  return [
    ...[...databases].map(
      (name) =>
        `The database ${name} consists of several resources, which must stop in the right order. To delete it, run 'mkctl postgres delete ${name}'.`,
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

/** Returns the volumes that stay declared when their guests are deleted. */
export const volumesLeftBy = (gone: readonly Declared[]): string[] =>
  gone
    .flatMap(({ spec }) => (spec.case === "resource" && spec.value.agent === "libvirt:domain" ? storageOf(spec.value) : []))
    .filter((name) => declared.value?.has(`Resource/${name}`) && !gone.some((one) => nameOf(one) === name));
