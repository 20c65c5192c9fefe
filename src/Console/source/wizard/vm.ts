// A new virtual machine: the same objects as `mkctl create vm` makes.
import { AttributeComparison } from "../../generated/microkernel/v1/rule_pb.js";
import { object } from "../api/change";
import { existing } from "../api/objects";
import { infinity } from "../manifest/scalars";
import { halvesOf } from "../storage/pools";
import { absolute, missingDriver, resource, type Recipe, type Values } from "./recipe";
import { choices, hosts, needs, onlyOn, plainName, retried, spaceFields, volumeOf, wrongSize } from "./volumes";

const nodesOf = ({ pool = "" }: Values) => halvesOf(pool).map(({ node }) => node);

function objects(values: Values) {
  const { name = "", memory = "", cpus = "", bridges = "", accelerator = "", image = "", source = "", key = "" } = values;
  const disk = `${name}-disk0`;
  const shared = [
    resource("libvirt", "libvirt:host", {}, { ...retried, clone: {} }),
    ...nodesOf(values).map((node) => onlyOn("libvirt", node)),
  ];
  const test = { case: "attribute", value: { attribute: `promotion:${disk}`, comparison: AttributeComparison.NOT_DEFINED } } as const;
  return [
    resource(
      name,
      "libvirt:domain",
      { memory, cpus, volumes: disk, bridges, accelerator, "ssh-keys": key },
      { ...retried, allowMigrate: true },
    ),
    ...needs(name, "libvirt"),
    ...needs(name, disk),
    object(`${name}-needs-good-copy-of-${disk}`, {
      case: "location",
      value: { resource: name, rules: [{ worth: { case: "score", value: -infinity }, when: { terms: [{ test }] } }] },
    }),
    ...shared.filter((one) => !existing([one])),
    ...volumeOf(disk, values, { "promoted-by": "guest", image, source }),
  ];
}

export const vm: Recipe = {
  title: "A new virtual machine",
  summary: "A KVM or Xen guest from a cloud image, on a volume in a pool. It migrates live.",
  fields: [
    plainName("Name of the guest, and its host name.", "-disk0"),
    { name: "memory", label: "Memory", help: "", initial: () => "2G", wrong: ({ memory }) => wrongSize(memory) },
    { name: "cpus", label: "CPUs", help: "", initial: () => "1", fills: ({ name }) => `Resource/${name} spec.parameters.cpus` },
    ...spaceFields,
    {
      name: "image",
      label: "Image",
      help: "A raw or qcow2 file, which is copied to the disk.",
      placeholder: "/root/debian.qcow2",
      wrong: absolute("image"),
    },
    {
      name: "source",
      label: "Node with the image",
      help: "",
      options: () => choices(hosts()),
      initial: () => hosts()[0] ?? "",
      wrong: (values) => (!values.pool || nodesOf(values).includes(values.source!) ? "" : "Choose a node of the pool."),
    },
    { name: "bridges", label: "Bridge", help: "The guest gets a network card on it.", placeholder: "br0" },
    {
      name: "key",
      label: "Public ssh key",
      help: "Paste it here; it is passed to cloud-init.",
      wrong: ({ key }) => (key?.includes("PRIVATE KEY") ? "This is a private key: paste the public one." : ""),
    },
    {
      name: "accelerator",
      label: "Virtualization",
      help: "",
      initial: () => "kvm",
      options: () => [
        ["kvm", "KVM, or Xen on Xen hosts"],
        ["tcg", "emulation, which is slow"],
      ],
    },
  ],
  objects,
  needs: (values) => [
    ...missingDriver("libvirt", (node) => nodesOf(values).includes(node)),
    "Both hosts run libvirt, and have the bridge.",
    "The guest starts once its disk is filled. Until then, the preview finds no node for it.",
  ],
  afterwards: () => [],
  result: ({ name }) => ["resource", name!],
};
