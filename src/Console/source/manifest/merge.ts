// Two people's changes of one manifest, put together.
import type { Declared } from "../api/objects";
import { writtenOf, type Fields, type Tree } from "./tree";

const isFields = (tree: Tree | undefined): tree is Fields => typeof tree === "object" && !Array.isArray(tree);

/** Where both have changed a value, `mine` is kept. A list counts as one value. */
function merge(base: Tree | undefined, mine: Tree | undefined, theirs: Tree | undefined): Tree | undefined {
  if (JSON.stringify(mine) === JSON.stringify(base)) return theirs;
  if (!isFields(mine)) return mine;
  const [old, other] = [base, theirs].map((tree) => (isFields(tree) ? tree : {})) as [Fields, Fields];
  return Object.fromEntries(
    Object.keys({ ...mine, ...other }).flatMap((name) => {
      const value = merge(old[name], mine[name], other[name]);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/** Repeats on the object as it is `now` what `mine` changes in the object as it was `before`. A deleted one is declared again. */
export const merged = (mine: Fields, before: Declared | undefined, now: Declared | undefined): Fields =>
  now ? (merge(before && writtenOf(before), mine, writtenOf(now)) as Fields) : mine;
