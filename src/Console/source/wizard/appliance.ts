// The storage appliance: the same objects as `mkctl create storage` makes.
import { OrderKind, ResourceDiscovery } from "../../generated/microkernel/v1/constraint_pb.js";
import { object } from "../api/change";
import { allOf, type Declared } from "../api/objects";
import { nodes } from "../api/status";
import { infinity } from "../manifest/scalars";
import { absolute, addressField, addressOf, freeFsid, missingDriver, nameField, resource } from "./recipe";
import type { Field, Recipe, Values } from "./recipe";

/** The array's device is named after the group, and the kernel's names are short. */
const nameLengthMax = 28;

const members = () => nodes.value.filter(({ witness }) => !witness).map(({ name }) => name);

const ringAddress = (node: string) =>
  allOf("ring")
    .flatMap(({ spec }) => spec.addresses)
    .find((one) => one.node === node)?.address ?? "";

const places = ["First", "Second", "Third"];
const legCount = ({ level }: Values) => (level === "5" ? 3 : 2);

/** A leg's node, its disk, and where it exports that. */
const legFields = (place: string, index: number): Field[] => {
  const when = (values: Values) => index < legCount(values);
  return [
    {
      name: `node${index}`,
      label: `${place} node`,
      help: "",
      options: () => members().map((name) => [name, name] as const),
      initial: () => members()[index] ?? members()[0] ?? "",
      when,
      wrong: (values) =>
        places.slice(0, index).some((_, other) => values[`node${other}`] === values[`node${index}`]) ? "Choose a node of its own." : "",
    },
    {
      name: `disk${index}`,
      label: `Disk of the ${place.toLowerCase()} node`,
      help: index === 0 ? "All disks are empty, or the legs of such an array. One that holds other data is refused." : "",
      placeholder: "/dev/disk/by-id/…",
      when,
      wrong: absolute(`disk${index}`),
    },
    {
      name: `portal${index}`,
      label: `Address of the ${place.toLowerCase()} node`,
      help: index === 0 ? "Where it exports its disk to the other nodes." : "",
      initial: () => ringAddress(members()[index] ?? ""),
      when,
    },
  ];
};

const legsOf = (values: Values) =>
  places.slice(0, legCount(values)).map((_, index) => ({
    node: values[`node${index}`] ?? "",
    disk: values[`disk${index}`] ?? "",
    portal: values[`portal${index}`] ?? "",
  }));

const port = (address: string) => (address.includes(":") ? `[${address}]:3260` : `${address}:3260`);
const iqn = (name: string) => `iqn.2026-01.invalid.microkernel:${name}`.toLowerCase();
const password = () => [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

/** A start that was refused is tried again after this. */
const retry = { failureTimeout: { seconds: 30n } };

function leg(name: string, { node, disk, portal }: ReturnType<typeof legsOf>[number]): Declared[] {
  const [own, session] = [`${name}-disk-${node}`, `${name}-leg-${node}`];
  const shared = { portals: port(portal), user: "legs" };
  const more = { ...retry, secretParameters: { password: { secret: `${name}-legs`, key: "password" } } };
  const times = { "login-timeout": "10s", "login-retries": "1", "noop-interval": "2s", "noop-timeout": "5s", "replacement-timeout": "10s" };
  const target = resource(own, "iscsi:target", { ...shared, iqn: iqn(`${name}.${node}`), "lun.1.device": disk }, more);
  // It goes down with its host, which neither a drill nor the status is to count against the cluster.
  target.metadata!.annotations["status/optional"] = "true";
  target.metadata!.annotations["drill/ignore"] = "all";
  return [
    target,
    resource(session, "iscsi:session", { ...shared, ...times, target: iqn(`${name}.${node}`), optional: "true" }, { ...more, clone: {} }),
    object(`${own}-stays`, { case: "location", value: { resource: own, node, score: infinity, discovery: ResourceDiscovery.EXCLUSIVE } }),
    object(`${own}-then-leg`, { case: "order", value: { first: own, then: session, kind: OrderKind.OPTIONAL } }),
    object(`${session}-then-array`, { case: "order", value: { first: session, then: name } }),
    object(`${name}-with-leg-${node}`, { case: "colocation", value: { resource: name, with: session, score: infinity } }),
  ];
}

function service(values: Values, device: string): Declared[] {
  const { name = "", directory = "", clients = "", address = "" } = values;
  const ip = addressOf(values, retry);
  if (values.protocol === "iscsi") {
    const target = { iqn: iqn(name), portals: port(address.split("/")[0]!), "lun.1.device": device, initiators: clients };
    return [ip, resource(`${name}-target`, "iscsi:target", target, retry)];
  }
  // Blocks that were being written when a RAID 5 lost a leg may hold anything; the journal writes them again.
  const options = values.level === "5" ? "data=journal" : "defaults";
  const exported = { directory, clientspec: clients, options: "rw,sync", fsid: `${freeFsid()}`, unlock_on_stop: "true" };
  return [
    resource(`${name}-files`, "ocf:heartbeat:Filesystem", { device, directory, fstype: "ext4", options }, retry),
    resource(`${name}-export`, "ocf:heartbeat:exportfs", exported, retry),
    ip,
  ];
}

const isNfs = ({ protocol }: Values) => protocol !== "iscsi";

export const appliance: Recipe = {
  title: "A storage appliance",
  summary: "NFS or iSCSI from a RAID of the nodes' own disks, under an address that moves with it.",
  fields: [
    {
      ...nameField("Name of the group; the names of its resources begin with it."),
      placeholder: "files",
      wrong: ({ name = "" }) => (name.length > nameLengthMax ? `Expected at most ${nameLengthMax} characters.` : ""),
    },
    addressField,
    {
      name: "protocol",
      label: "Served by",
      help: "",
      initial: () => "nfs",
      options: () => [
        ["nfs", "NFS"],
        ["iscsi", "iSCSI"],
      ],
    },
    {
      name: "directory",
      label: "Directory",
      help: "Where the files are on the nodes, and what clients mount.",
      placeholder: "/srv/files",
      when: isNfs,
      wrong: absolute("directory"),
    },
    {
      name: "clients",
      label: "Clients",
      help: "NFS: a network, a host, or * for all. iSCSI: names of initiators, with commas between.",
      placeholder: "10.1.4.0/24",
    },
    {
      name: "level",
      label: "RAID",
      help: "Both outlive the loss of one node. For more than three disks use mkctl create storage.",
      initial: () => (members().length > 2 ? "5" : "1"),
      options: () => [
        ["1", "RAID 1 of two nodes"],
        ["5", "RAID 5 of three nodes"],
      ],
    },
    ...places.flatMap(legFields),
  ],
  objects: (values) => {
    const { name = "", level = "" } = values;
    const device = `/dev/md_${name}`;
    const legs = Object.fromEntries(legsOf(values).map(({ node }) => [`on.${node}.leg`, iqn(`${name}.${node}`)]));
    const array = { device, level, initialize: "if-empty", "file-system": isNfs(values) ? "ext4" : "none", ...legs };
    const parts = [resource(`${name}-array`, "md:array", array, retry), ...service(values, device)];
    return [
      object(`${name}-legs`, { case: "secret", value: { values: { password: password() } } }),
      ...legsOf(values).flatMap((one) => leg(name, one)),
      ...parts,
      object(name, { case: "group", value: { members: parts.map(({ metadata }) => metadata!.name) } }),
    ];
  },
  needs: (values) => [
    ...missingDriver("iscsi"),
    ...missingDriver("md"),
    `Each node runs iscsid${isNfs(values) ? " and the NFS server: open-iscsi and nfs-kernel-server" : ": open-iscsi"} in Debian.`,
  ],
  afterwards: () => [],
  result: ({ name }) => ["group", name!],
};
