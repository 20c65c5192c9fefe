// Changes of declared objects.
import { clone, create, type MessageInitShape } from "@bufbuild/protobuf";
import { ObjectSchema } from "../../generated/microkernel/v1/object_pb.js";
import { objects } from "./clients";
import { declared, titleOf, type Declared } from "./objects";

export type Change = (object: Declared) => void;

/** The revision of an object that must not replace another. */
export const createOnly = -1n;

export const object = (name: string, spec: MessageInitShape<typeof ObjectSchema>["spec"]): Declared =>
  create(ObjectSchema, { metadata: { name }, ...(spec && { spec }) });

/** Returns a changed copy. */
export function changed(before: Declared, change: Change): Declared {
  const copy = clone(ObjectSchema, before);
  change(copy);
  return copy;
}

/** Sets fields of a spec, of whatever kind has them. */
export const setting =
  (fields: Record<string, unknown>): Change =>
  ({ metadata, spec }) => {
    Object.assign(spec.value!, fields);
    // A hold that a manifest has set becomes the operator's, so that no later manifest ends it.
    metadata?.holds.push(...metadata.manifestHolds.filter((hold) => hold in fields));
  };

/** Returns objects, named as "Resource/web", as they would be after a change: to ask what would follow. */
export const supposed = (titles: readonly string[], change: Change): Declared[] =>
  titles.flatMap((title) => declared.value?.get(title) ?? []).map((one) => changed(one, change));

/** Reads objects, changes them and declares them, all or none; refused when somebody else changes one at the same time. */
export async function changeObjects(titles: readonly string[], change: Change, previewDigest = ""): Promise<void> {
  const all = new Map((await objects.list({})).objects.map((one) => [titleOf(one), one]));
  // A cluster that has only defaults has no object.
  const defaults = create(ObjectSchema, { metadata: { name: "cluster", revision: createOnly }, spec: { case: "cluster", value: {} } });
  if (!all.has("Cluster/cluster")) all.set("Cluster/cluster", defaults);
  const gone = titles.find((title) => !all.has(title));
  if (gone) throw new Error(`${gone} was deleted meanwhile; nothing was changed.`);
  await objects.apply({ objects: titles.map((title) => changed(all.get(title)!, change)), previewDigest });
}
