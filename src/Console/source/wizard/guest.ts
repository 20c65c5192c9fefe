// The form for a guest that has its own definition file.
import { allOf, specOf } from "../api/objects";
import { choices, hostFields, hostsOf, isHost, missingDriver, nameField, type Recipe, type Values } from "./recipe";

function unusedDisks(): string[] {
  const used = new Set(allOf("colocation").map(({ spec }) => spec.with));
  return allOf("resource")
    .filter(({ name, spec }) => spec.agent === "drbd:resource" && spec.parameters["volume.0.device"] && !used.has(name))
    .map(({ name }) => name);
}

const parametersOf = ({ disk = "" }: Values) => specOf("resource", disk)?.parameters ?? {};
const deviceOf = (values: Values) => parametersOf(values)["volume.0.device"] ?? "the device in the new disk's volume.0.device";
const isShared = (values: Values) => values.live === "yes" || parametersOf(values)["dual-primary"] === "true";
const hasCopy = (values: Values) => (node: string) => isHost(values)(node) || `on.${node}.address` in parametersOf(values);

export const guest: Recipe = {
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
      name: "definition",
      label: "Definition",
      help: "The file that describes the guest, the same on each node.",
      placeholder: "/etc/libvirt/ha/mail.xml",
      fills: ({ name }) => `Resource/${name} spec.parameters.config`,
    },
    {
      name: "disk",
      label: "Replicated disk",
      help: "DRBD keeps a copy of it on two nodes. Disks that are in use are not offered.",
      initial: () => unusedDisks()[0] ?? "",
      options: () => [...choices(unusedDisks()), ["", "a new one"]],
      optional: true,
    },
    ...hostFields(({ disk }) => (disk ? 0 : 2), "The same path on both nodes. A disk that holds data is refused."),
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
  request: (values) => {
    const { name, definition, agent, disk, live } = values;
    return {
      case: "definedGuest",
      value: { name, definition, disk, xen: agent === "xen:domain", hosts: hostsOf(values), liveMigration: live === "yes" },
    };
  },
  missing: (values) =>
    ["drbd", ...(values.agent === "xen:domain" ? ["xen"] : [])].flatMap((driver) => missingDriver(driver, hasCopy(values))),
  needs: (values) => [
    `The definition names ${deviceOf(values)} as the guest's disk.`,
    ...(isShared(values) ? ["For live migration root reaches the other node by ssh without a password."] : []),
    ...(values.agent === "xen:domain" ? [] : [`Libvirt does not start it by itself: virsh autostart --disable ${values.name || "GUEST"}`]),
  ],
  result: ({ name }) => ["resource", name!],
};
