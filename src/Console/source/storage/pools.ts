// Pools as they are declared, and as the driver reports them in the attribute "pool:NAME". Sizes are in MiB.
import { allOf, specOf } from "../api/objects";
import { nodes } from "../api/status";

export const poolNames = () =>
  allOf("resource")
    .filter(({ spec }) => spec.agent === "drbd:pool")
    .map(({ name }) => name);

/** Each host of a pool; `size` is 0 where the pool is not available. */
export const halvesOf = (pool: string) =>
  nodes.value
    .filter(({ name }) => specOf("resource", pool)?.parameters[`on.${name}.address`])
    .map(({ name, attributes }) => {
      const [size = "0", free = "0", ...volumes] = attributes[`pool:${pool}`]?.split(" ") ?? [];
      return { node: name, size: Number(size), free: Number(free), volumes: volumes.map((one) => one.split("=")[0]!) };
    });

/** Reads a size such as "20G"; 0 when it is none. */
export function parseSize(text: string): number {
  const [, number = "0", unit = "M"] = /^([1-9]\d{0,8})([MGTmgt])(iB)?$/.exec(text) ?? [];
  return Number(number) * 1024 ** "MGT".indexOf(unit.toUpperCase());
}

export const sizeText = (size: number) => (size < 1024 ? `${size} MiB` : `${(size / 1024).toFixed(1)} GiB`);

const inExtents = (size: number) => Math.ceil(size / 4) * 4;

/** The space that a volume takes with its metadata. */
export const footprint = (size: number) => inExtents(size) + inExtents(Math.floor(inExtents(size) / 32768) + 2);
