// The lines in which two texts differ.
import type { Difference } from "./differences";

/** How many lines ahead the texts are searched for the place where they agree again. */
const reachMax = 100;

/** Returns how many lines of each to skip until they agree, the fewest first. */
function skipsUntilEqual(old: readonly string[], now: readonly string[], from: number, to: number): [number, number] {
  for (let sum = 1; sum <= reachMax; sum++) {
    for (let removed = 0; removed <= sum; removed++) {
      const line = old[from + removed];
      if (line !== undefined && line === now[to + sum - removed]) return [removed, sum - removed];
    }
  }
  return [old.length - from, now.length - to];
}

const numbered = (lines: readonly string[], from: number, count: number): string[] =>
  lines.slice(from, from + count).map((line, index) => `line ${from + index + 1}: ${line}`);

/** Shortens a change of a text of several lines to the lines that are removed and added. */
export function byLines(difference: Difference): Difference {
  const { path, before, after } = difference;
  if (before === undefined || after === undefined || !`${before}${after}`.includes("\n")) return difference;
  const [old, now] = [before.split("\n"), after.split("\n")];
  const [removed, added]: [string[][], string[][]] = [[], []];
  let [from, to] = [0, 0];
  while (from < old.length || to < now.length) {
    const isSame = old[from] === now[to];
    const [gone, come] = isSame ? [1, 1] : skipsUntilEqual(old, now, from, to);
    if (!isSame) {
      removed.push(numbered(old, from, gone));
      added.push(numbered(now, to, come));
    }
    from += gone;
    to += come;
  }
  return { path, before: removed.flat().join("\n") || "no line removed", after: added.flat().join("\n") || "no line added" };
}
