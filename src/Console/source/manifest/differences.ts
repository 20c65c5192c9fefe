// What two versions of an object do not have in common, as `mkctl diff` says it.
import type { DescMessage } from "@bufbuild/protobuf";
import { kindOf, type Declared } from "../api/objects";
import { fieldOf, kinds, messageOf } from "./forms";
import { fieldsIn, manifestOf, type Tree } from "./tree";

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
  const [old, now] = [before, after].map((one) => new Map(one ? leavesOf(one) : [])) as [Map<string, string>, Map<string, string>];
  const isSecret = kindOf((after ?? before)!) === "Secret";
  return [...new Set([...old.keys(), ...now.keys()])]
    .filter((path) => !own.has(path) && old.get(path) !== now.get(path))
    .map((path) =>
      isSecret && path.startsWith("spec.values.")
        ? { path, before: old.has(path) ? "a secret" : undefined, after: now.has(path) ? "a new secret" : undefined }
        : { path, before: old.get(path), after: now.get(path) },
    );
}

type Leaf = [path: string, text: string];

function leavesOf(object: Declared): Leaf[] {
  const { spec, ...rest } = manifestOf(object);
  return [...leaves(rest, ""), ...leaves(fieldsIn(spec), "spec", kinds.get(kindOf(object))?.message)];
}

/** @param type The message that the tree, or each of its items, is. */
function leaves(tree: Tree, path: string, type?: DescMessage): Leaf[] {
  if (typeof tree !== "object") return [[path, `${tree}`]];
  if (Array.isArray(tree)) {
    if (tree.every((item) => typeof item !== "object")) return [[path, tree.join(", ")]];
    return tree.flatMap((item, index): Leaf[] =>
      Object.keys(item).length === 0 ? [[`${path}[${index}]`, "yes"]] : leaves(item, `${path}[${index}]`, type),
    );
  }
  return Object.entries(tree).flatMap(([key, value]): Leaf[] => {
    const own = path ? `${path}.${key}` : key;
    const field = type && fieldOf(type, key);
    const inner = field && field.fieldKind !== "map" ? messageOf(field) : undefined;
    // That a message is set means something by itself, as `clone: {}` does.
    const presence: Leaf[] = inner && field?.fieldKind === "message" ? [[own, "yes"]] : [];
    return [...presence, ...leaves(value, own, inner)];
  });
}
