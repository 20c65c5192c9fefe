// Pools as they are declared and reported. Sizes are in MiB.
import { allOf, specOf } from "../api/objects";
import { nodes } from "../api/status";
import { naturally } from "../components/words";

export const poolNames = () =>
  allOf("resource")
    .filter(({ spec }) => spec.agent === "drbd:pool")
    .map(({ name }) => name);

/** Each host of a pool; `size` is 0 where the pool is not available. */
export const halvesOf = (pool: string) =>
  nodes.value
    .filter(({ name }) => specOf("resource", pool)?.parameters[`on.${name}.address`])
    .map(({ name, pools }) => ({ node: name, size: inMiB(pools[pool]?.sizeBytes), free: inMiB(pools[pool]?.freeBytes) }));

/** Returns the deleted volumes whose data is still in a pool. */
export function keptIn(pool: string): string[] {
  const stored = new Set(nodes.value.flatMap(({ pools }) => Object.keys(pools[pool]?.volumeBytes ?? {})));
  return [...stored].filter((name) => specOf("resource", name)?.agent !== "drbd:volume").sort(naturally);
}

const inMiB = (bytes = 0n) => Number(bytes >> 20n);

export const sizeText = (size: number) => (size < 1024 ? `${size} MiB` : `${(size / 1024).toFixed(1)} GiB`);
