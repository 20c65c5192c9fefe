// The form for a copy of a guest of another hypervisor.
import { listOf } from "../storage/kinds";
import { choices, members, nameField, type Recipe } from "./recipe";
import { poolField, poolNeeds } from "./volumes";

export const imported: Recipe = {
  title: "A virtual machine from VMware or Proxmox",
  summary: "A guest from an OVA, OVF or VMX file or from Proxmox, with the devices that it knows. Its files are only read.",
  fields: [
    { ...nameField("Name of the guest in the cluster."), placeholder: "mail" },
    { name: "path", label: "File", help: "A .ova, .ovf, .vmx or .conf file, with its disks beside it.", placeholder: "/srv/mail.ova" },
    { name: "source", label: "Host with the file", help: "", options: () => [["", "Choose a host"], ...choices(members())] },
    poolField,
    { name: "bridges", label: "Bridges", help: "One for each of its network cards, in order.", placeholder: "br0", optional: true },
    {
      name: "disks",
      label: "Disks elsewhere",
      help: "A line for each, such as scsi0=/dev/pve/vm-100-disk-0.",
      isLong: true,
      optional: true,
    },
  ],
  request: ({ name, path, source, pool, bridges, disks = "" }) => {
    const lines = disks.split("\n").filter((line) => line.trim());
    const paths = lines.map((line) => line.trim().split("=")).map(([place = "", ...rest]) => [place, rest.join("=")] as const);
    return { case: "importedGuest", value: { name, path, source, pool, bridges: listOf(bridges ?? ""), disks: Object.fromEntries(paths) } };
  },
  needs: () => [...poolNeeds(), "The original is shut down, and stays off."],
  result: ({ name }) => ["resource", name!],
};
