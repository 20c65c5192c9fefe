// The things that people build first.
import { Operation, TargetRole } from "../../generated/microkernel/v1/resource_pb.js";
import { object } from "../api/change";
import { appliance } from "./appliance";
import { deviceOf, diskFields, diskName, diskNeeds, isShared, newDisk, onDisk } from "./disk";
import { absolute, addressField, addressOf, freeFsid, missingDriver, nameField, resource, type Recipe } from "./recipe";
import { vm } from "./vm";
import { pool, volume } from "./volumes";

const service: Recipe = {
  title: "An address and a service",
  summary: "A web server, a database or any other service, under an address that moves with it.",
  fields: [
    nameField("Name of the group; the names of its resources begin with it."),
    addressField,
    {
      name: "agent",
      label: "Service",
      help: "What starts and stops it. A unit of systemd is systemd:NAME.",
      placeholder: "systemd:nginx",
      agents: ["systemd:", "service:", "lsb:"],
      fills: ({ name }) => `Resource/${name}-service spec.agent`,
    },
  ],
  objects: (values) => [
    addressOf(values),
    resource(`${values.name}-service`, values.agent!, {}),
    object(values.name!, { case: "group", value: { members: [`${values.name}-ip`, `${values.name}-service`] } }),
  ],
  needs: ({ agent = "" }) => [
    "The service is installed on each node, with the same configuration.",
    ...(agent.startsWith("systemd:")
      ? [`The cluster starts it, and not the host: systemctl disable ${agent.slice("systemd:".length)}`]
      : []),
  ],
  afterwards: () => [],
  result: ({ name }) => ["group", name!],
};

const guest: Recipe = {
  title: "A guest on a replicated disk",
  summary: "A virtual machine of KVM or Xen that starts on the other host when its own is lost.",
  fields: [
    { ...nameField("Name of the guest in the cluster."), placeholder: "mail" },
    {
      name: "agent",
      label: "Hypervisor",
      help: "",
      initial: () => "ocf:heartbeat:VirtualDomain",
      options: () => [
        ["ocf:heartbeat:VirtualDomain", "KVM, by libvirt"],
        ["xen:domain", "Xen"],
      ],
    },
    {
      name: "config",
      label: "Definition",
      help: "The file that describes the guest, the same on each node.",
      placeholder: "/etc/libvirt/ha/mail.xml",
      wrong: absolute("config"),
      fills: ({ name }) => `Resource/${name} spec.parameters.config`,
    },
    ...diskFields(true),
    {
      name: "live",
      label: "When it moves",
      help: "Live migration needs a disk that both nodes may write to.",
      initial: () => "yes",
      options: () => [
        ["yes", "it keeps running (live migration)"],
        ["no", "it is shut down and started again"],
      ],
      when: ({ disk }) => !disk,
    },
  ],
  objects: (values) => {
    const { name = "", agent = "", config = "" } = values;
    const isKvm = agent !== "xen:domain";
    const seconds = (count: number) => ({ seconds: BigInt(count) });
    return [
      ...newDisk(values),
      resource(
        name,
        agent,
        { config, ...(isKvm && { hypervisor: "qemu:///system", migration_transport: "ssh" }) },
        {
          allowMigrate: isShared(values),
          operations: isKvm
            ? [
                { operation: Operation.START, timeout: seconds(120) },
                { operation: Operation.STOP, timeout: seconds(180) },
                { operation: Operation.MONITOR, interval: seconds(30) },
              ]
            : [],
        },
      ),
      ...onDisk(values, name),
    ];
  },
  needs: (values) => [
    ...diskNeeds(values),
    ...(values.agent === "xen:domain" ? missingDriver("xen") : []),
    `The definition names ${deviceOf(values)} as the guest's disk.`,
    ...(isShared(values) ? ["For live migration root reaches the other node by ssh without a password."] : []),
    ...(values.agent === "xen:domain" ? [] : [`Libvirt does not start it by itself: virsh autostart --disable ${values.name || "GUEST"}`]),
  ],
  afterwards: () => [],
  result: ({ name }) => ["resource", name!],
};

const share: Recipe = {
  title: "An NFS share",
  summary: "Files on a replicated disk, under an address that moves with them.",
  fields: [
    { ...nameField("Name of the group; the names of its resources begin with it."), placeholder: "files" },
    addressField,
    {
      name: "directory",
      label: "Directory",
      help: "Where the files are on the nodes, and what clients mount.",
      placeholder: "/srv/files",
      wrong: absolute("directory"),
      fills: ({ name }) => `Resource/${name}-files spec.parameters.directory`,
    },
    {
      name: "clients",
      label: "Clients",
      help: "Who may mount it: a network, a host, or * for all.",
      placeholder: "10.1.4.0/24",
      fills: ({ name }) => `Resource/${name}-export spec.parameters.clientspec`,
    },
    ...diskFields(false),
  ],
  objects: (values) => {
    const { name = "", directory = "", clients = "", disk } = values;
    return [
      ...newDisk(values),
      resource(`${name}-files`, "ocf:heartbeat:Filesystem", { device: deviceOf(values), directory, fstype: "ext4" }),
      resource(`${name}-export`, "ocf:heartbeat:exportfs", { clientspec: clients, directory, options: "rw", fsid: `${freeFsid()}` }),
      addressOf(values),
      object(name, {
        case: "group",
        value: {
          members: [`${name}-files`, `${name}-export`, `${name}-ip`],
          // A new disk has no file system yet.
          ...(!disk && { targetRole: TargetRole.STOPPED }),
        },
      }),
      ...onDisk(values, name),
    ];
  },
  needs: (values) => [
    ...diskNeeds(values),
    `Each node has the directory ${values.directory || "of the files"}, and runs the NFS server: nfs-kernel-server in Debian.`,
    ...(values.disk ? [`${values.disk} has a file system of the type ext4.`] : []),
  ],
  afterwards: (values) =>
    values.disk
      ? []
      : [
          `Wait until ${diskName(values)} is promoted on ${values.first}, and make a file system there, once: mkfs.ext4 ${deviceOf(values)}`,
          `Then start the group ${values.name}, which is stopped until then.`,
        ],
  result: ({ name }) => ["group", name!],
};

export const recipes: Readonly<Record<string, Recipe>> = { service, pool, volume, vm, guest, share, appliance };
