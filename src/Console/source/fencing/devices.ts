// Which nodes can be fenced, and what a new device needs.
import { object } from "../api/change";
import { allOf, specOf } from "../api/objects";
import { nodes } from "../api/status";
import { freeName } from "../components/words";

/** Returns the nodes that run resources and that no device can fence. */
export function unfenced(): string[] {
  const fenced = new Set(allOf("fencingLevel").map(({ spec }) => spec.node));
  return nodes.value.filter(({ name, witness }) => !witness && !fenced.has(name)).map(({ name }) => name);
}

/** Returns the number of a level that is tried after those that a node has. */
export const nextLevel = (node: string) =>
  1 +
  Math.max(
    0,
    ...allOf("fencingLevel")
      .filter(({ spec }) => spec.node === node)
      .map(({ spec }) => spec.level),
  );

/** Returns the level that has a node fenced by a device. */
export const levelFor = (device: string, node: string) =>
  object(
    freeName(`${node}-${nextLevel(node)}`, (name) => specOf("fencingLevel", name) !== undefined),
    { case: "fencingLevel", value: { node, level: nextLevel(node), devices: [{ device }] } },
  );
