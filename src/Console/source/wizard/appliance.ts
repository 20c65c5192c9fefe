// The form for a storage appliance.
import { addressField, hostFields, hostsOf, isHost, members, missingDriver, nameField, type Recipe, type Values } from "./recipe";

const isNfs = ({ protocol }: Values) => protocol !== "iscsi";

export const appliance: Recipe = {
  title: "A storage appliance",
  summary: "NFS or iSCSI from a RAID of the nodes' own disks, under an address that moves with it.",
  fields: [
    {
      ...nameField("Name of the group; the names of its resources begin with it."),
      placeholder: "files",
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
      help: "Where the nodes mount the files. Clients mount ADDRESS:/, and see its subdirectory export.",
      placeholder: "/srv/files",
      when: isNfs,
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
    ...hostFields(
      ({ level }) => (level === "5" ? 3 : 2),
      "All disks are empty, or the legs of such an array. One that holds other data is refused.",
    ),
  ],
  request: (values) => {
    const { name, address, clients, directory } = values;
    return { case: "appliance", value: { name, address, clients, directory, iscsi: !isNfs(values), hosts: hostsOf(values) } };
  },
  missing: (values) => ["iscsi", "md"].flatMap((driver) => missingDriver(driver, isHost(values))),
  needs: (values) => [
    `Each node runs iscsid${isNfs(values) ? ", and has nfs-kernel-server with its units masked" : ""}. Debian has iscsid in open-iscsi.`,
  ],
  result: ({ name }) => ["group", name!],
};
