// The cluster refuses an object whose revision is out of date, but replaces anything with one that has no revision.
import { changed, createOnly } from "../api/change";
import type { FieldProblem } from "../api/failures";
import { declared, titleOf, type Declared } from "../api/objects";
import { differencesOf } from "../manifest/differences";

export type Known = ReadonlyMap<string, Declared>;

/** Returns what an object without a revision would replace, as it was when the page was opened. */
const replacedBy = (object: Declared, known: Known) =>
  !object.metadata?.revision && declared.value?.has(titleOf(object)) ? known.get(titleOf(object)) : undefined;

/** Ties an object to what there was when the page was opened, so that it overwrites no later change of somebody else. */
export const withRevision = (object: Declared, known: Known) =>
  changed(object, ({ metadata }) => void (metadata!.revision ||= replacedBy(object, known)?.metadata?.revision ?? createOnly));

/** Whether the cluster would refuse an object, because somebody else has created, changed or deleted it. */
export const isOutdated = (object: Declared): boolean =>
  object.metadata!.revision !== (declared.value?.get(titleOf(object))?.metadata?.revision ?? createOnly);

/**
 * Finds the holds and annotations that an object would remove although its author has not seen them. The cluster takes an object
 * with a revision for an edit, in which whatever is missing was removed on purpose.
 */
export function unseenLosses(object: Declared, known: Known): FieldProblem[] {
  const old = replacedBy(object, known);
  if (!old) return [];
  const holds = old.metadata!.holds.filter((hold) => !object.metadata!.endedHolds.includes(hold)).map((hold) => `spec.${hold}`);
  return differencesOf(old, object)
    .filter(({ path, after }) => after === undefined && (holds.includes(path) || path.startsWith("metadata.annotations.")))
    .map(({ path, before }) => ({
      about: titleOf(object),
      path,
      text: `It is '${before}' in the cluster, and is missing here. Add it, or open ${titleOf(object)} and remove it there.`,
    }));
}
