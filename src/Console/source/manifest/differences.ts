// What two versions of an object do not have in common, as `mkctl diff` says it.
import { kindOf, type Declared } from "../api/objects";
import { manifestOf, type Tree } from "./tree";

export interface Difference {
  /** As "spec.parameters.ip". */
  path: string;
  /** Undefined where it was not set. */
  before: string | undefined;
  /** Undefined where it is not set. */
  after: string | undefined;
}

/** What changes by itself with each change. */
const own = new Set(["metadata.revision", "metadata.generation", "metadata.created", "metadata.manifestHolds"]);

export function differencesOf(before: Declared | undefined, after: Declared | undefined): Difference[] {
  const [old, now] = [before, after].map((one) => new Map(one ? leaves(manifestOf(one), "") : [])) as [
    Map<string, string>,
    Map<string, string>,
  ];
  const isSecret = kindOf((after ?? before)!) === "Secret";
  return [...new Set([...old.keys(), ...now.keys()])]
    .filter((path) => !own.has(path) && old.get(path) !== now.get(path))
    .map((path) =>
      isSecret && path.startsWith("spec.values.")
        ? { path, before: old.has(path) ? "a secret" : undefined, after: now.has(path) ? "a new secret" : undefined }
        : { path, before: old.get(path), after: now.get(path) },
    );
}

function leaves(tree: Tree, path: string): [string, string][] {
  if (typeof tree !== "object") return [[path, `${tree}`]];
  if (!Array.isArray(tree)) return Object.entries(tree).flatMap(([key, value]) => leaves(value, path ? `${path}.${key}` : key));
  return tree.every((item) => typeof item !== "object")
    ? [[path, tree.join(", ")]]
    : tree.flatMap((item, index) => leaves(item, `${path}[${index}]`));
}
