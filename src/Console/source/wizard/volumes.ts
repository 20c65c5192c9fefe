// Pools and volumes: the same objects as `mkctl create pool` and `mkctl create volume` make.
import { Role } from "../../generated/microkernel/v1/clone_pb.js";
import { OrderAction, ResourceDiscovery } from "../../generated/microkernel/v1/constraint_pb.js";
import { Operation } from "../../generated/microkernel/v1/resource_pb.js";
import { object } from "../api/change";
import { allOf } from "../api/objects";
import { nodes } from "../api/status";
import { infinity } from "../manifest/scalars";
import { footprint, halvesOf, parseSize, poolNames, sizeText } from "../storage/pools";
import { absolute, missingDriver, nameField, resource, type Field, type Recipe, type Values } from "./recipe";

const minute = { seconds: 60n };
export const retried = { failureTimeout: minute };
export const choices = (names: readonly string[]) => names.map((name) => [name, name] as const);
export const hosts = () => nodes.value.filter(({ witness }) => !witness).map(({ name }) => name);

export const onlyOn = (name: string, node: string) =>
  object(`${name}-on-${node}`, { case: "location", value: { resource: name, node, score: 1, discovery: ResourceDiscovery.EXCLUSIVE } });

/** Keeps a resource with a clone, and starts it afterwards. */
export const needs = (name: string, clone: string, isPromoted = false) => [
  object(`${name}-with-${clone}`, {
    case: "colocation",
    value: { resource: name, with: clone, score: infinity, ...(isPromoted && { withRole: Role.PROMOTED }) },
  }),
  object(`${name}-after-${clone}`, {
    case: "order",
    value: { first: clone, then: name, ...(isPromoted && { firstAction: OrderAction.PROMOTE, thenAction: OrderAction.START }) },
  }),
];

export const volumeOf = (name: string, { pool = "", size = "" }: Values, more: Record<string, string>) => [
  resource(
    name,
    "drbd:volume",
    { pool, size, ...more },
    { ...retried, clone: { max: 2, notify: true, ...(!more["promoted-by"] && { promotable: {} }) } },
  ),
  ...needs(name, pool),
];

/** Asks for a name; `suffix` makes that of its volume, where it has one. */
export const plainName = (help: string, suffix?: string): Field => ({
  ...nameField(help),
  wrong: ({ name }) => {
    if (name && !/^[a-z0-9][a-z0-9-]{0,31}$/i.test(name)) return "Use up to 32 letters, digits and dashes.";
    const isStored =
      suffix !== undefined &&
      poolNames()
        .flatMap(halvesOf)
        .some(({ volumes }) => volumes.includes(`${name}${suffix}`));
    return isStored ? `A pool already holds the data of ${name}${suffix}: choose another name.` : "";
  },
});

export const wrongSize = (text = "") => (!text || parseSize(text) ? "" : "Give a whole number with the unit M, G or T, such as 20G.");

export const spaceFields: readonly Field[] = [
  {
    name: "pool",
    label: "Pool",
    help: "Both of its hosts keep a copy.",
    initial: () => poolNames()[0] ?? "",
    options: () => choices(poolNames()),
    wrong: ({ pool }) => (pool ? "" : "There is no pool yet: add one first."),
  },
  {
    name: "size",
    label: "Disk size",
    help: "It can grow later, but not shrink.",
    placeholder: "20G",
    wrong: ({ pool = "", size = "" }) => {
      const full = size && halvesOf(pool).find(({ free }) => free < footprint(parseSize(size)));
      return wrongSize(size) || (full ? `${pool} has only ${sizeText(full.free)} free on ${full.node}.` : "");
    },
  },
];

const sides = ["First", "Second"];

const ringAddress = (node = "") =>
  allOf("ring")
    .flatMap(({ spec }) => spec.addresses)
    .find((one) => one.node === node)?.address ?? "";

export const pool: Recipe = {
  title: "A pool",
  summary: "Space for replicated volumes and virtual machines, on one empty disk in each of two hosts.",
  fields: [
    plainName("Name of the pool."),
    ...sides.flatMap((side, index): Field[] => [
      {
        name: side,
        label: `${side} node`,
        help: "It replicates through its address on the first ring.",
        options: () => choices(hosts()),
        initial: () => hosts()[index] ?? hosts()[0] ?? "",
        wrong: ({ First, Second }) => (index > 0 && First === Second ? "Choose another node than the first." : ""),
      },
      {
        name: `${side}Disk`,
        label: `${side} disk`,
        help: "A disk that holds data is refused.",
        placeholder: "/dev/sdb",
        wrong: absolute(`${side}Disk`),
      },
    ]),
  ],
  objects: (values) => [
    resource(
      values.name!,
      "drbd:pool",
      Object.fromEntries(
        sides.flatMap((side) => [
          [`on.${values[side]}.disk`, values[`${side}Disk`]!],
          [`on.${values[side]}.address`, ringAddress(values[side])],
        ]),
      ),
      { ...retried, clone: { max: 2 }, operations: [{ operation: Operation.MONITOR, interval: minute }] },
    ),
    ...sides.map((side) => onlyOn(values.name!, values[side]!)),
  ],
  needs: ({ First, Second }) => [
    ...missingDriver("drbd", (node) => [First, Second].includes(node)),
    "Both hosts have lvm2 and drbd-utils.",
  ],
  afterwards: () => [],
  result: ({ name }) => ["resource", name!],
};

export const volume: Recipe = {
  title: "A file system in a pool",
  summary: "A replicated ext4 volume that is mounted on one host at a time.",
  fields: [
    plainName("Name of the volume.", ""),
    ...spaceFields,
    { name: "directory", label: "Directory", help: "Where it is mounted.", placeholder: "/srv/shop", wrong: absolute("directory") },
  ],
  objects: ({ name = "", directory = "", ...space }) => [
    ...volumeOf(name, space, { "file-system": "ext4" }),
    resource(`${name}-files`, "ocf:heartbeat:Filesystem", { device: `/dev/microkernel/${name}`, directory, fstype: "ext4" }, retried),
    ...needs(`${name}-files`, name, true),
  ],
  needs: () => ["Both hosts of the pool are online."],
  afterwards: () => [],
  result: ({ name }) => ["resource", name!],
};
