// The form for a new virtual machine.
import { halvesOf } from "../storage/pools";
import { missingDriver, nameField, type Recipe, type Values } from "./recipe";
import { poolField, poolNeeds, sizeField } from "./volumes";

const nodesOf = ({ pool = "" }: Values) => halvesOf(pool).map(({ node }) => node);

function wholeNumber(label: string, text = ""): number {
  if (!/^\d{1,9}$/.test(text)) throw new Error(`${label}: '${text}': expected a whole number`);
  return Number(text);
}

const networkOf = ({ "network.address": address, "network.gateway": gateway, "network.dns": dns }: Values) =>
  address || gateway || dns ? { address, gateway, dns: dns ? [dns] : [] } : undefined;

export const vm: Recipe = {
  title: "A new virtual machine",
  summary: "A KVM or Xen guest from a cloud image or a CD, on a volume in a pool. It migrates live.",
  fields: [
    nameField("Name of the guest, and its host name."),
    { name: "memory", label: "Memory", help: "", initial: () => "2G" },
    { name: "cpus", label: "CPUs", help: "", initial: () => "1", fills: ({ name }) => `Resource/${name} spec.parameters.cpus` },
    poolField,
    { ...sizeField, name: "disks[0].size", also: "disks" },
    {
      name: "image",
      label: "Image",
      help: "A raw, qcow2, VMDK or VHDX file on one of the pool's hosts, which is copied to the disk.",
      placeholder: "/root/debian.qcow2",
      optional: true,
    },
    { name: "iso", label: "Installation CD", help: "A file on both hosts, such as one in /var/lib/libvirt/images.", optional: true },
    {
      name: "system",
      label: "System",
      help: "",
      initial: () => "bios",
      options: () => [
        ["bios", "Linux with a BIOS"],
        ["uefi", "Linux with UEFI"],
        ["windows", "Windows, with UEFI and a TPM"],
      ],
    },
    {
      name: "drivers_iso",
      label: "Driver CD",
      help: "The virtio drivers for Windows.",
      when: ({ system }) => system === "windows",
      optional: true,
    },
    { name: "bridges", label: "Bridge", help: "The guest gets a network card on it.", placeholder: "br0", optional: true },
    {
      name: "network.address",
      label: "Address",
      help: "For cloud-init. Without one it uses DHCP.",
      placeholder: "10.1.4.20/24",
      optional: true,
    },
    { name: "network.gateway", label: "Gateway", help: "", optional: true },
    { name: "network.dns", label: "DNS server", help: "", optional: true },
    {
      name: "ssh_keys",
      label: "Public ssh key",
      help: "Paste it here; it is passed to cloud-init.",
      optional: true,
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
  request: ({ name, memory, cpus, pool, "disks[0].size": size, image, bridges, ssh_keys: sshKeys, accelerator, system, ...rest }) => ({
    case: "guest",
    value: {
      name,
      memory,
      cpus: wholeNumber("CPUs", cpus),
      disks: [{ pool, size }],
      image,
      bridges: bridges ? [bridges] : [],
      sshKeys,
      emulate: accelerator === "tcg",
      iso: rest.iso,
      driversIso: rest.drivers_iso,
      profile: system === "windows" ? system : "",
      firmware: system === "uefi" ? system : "",
      network: networkOf(rest),
    },
  }),
  missing: (values) => missingDriver("libvirt", (node) => nodesOf(values).includes(node)),
  needs: () => [
    ...poolNeeds(),
    "Both hosts run libvirt, and have the bridge.",
    "The guest starts once its disk is filled. Until then, the preview finds no node for it.",
  ],
  result: ({ name }) => ["resource", name!],
};
