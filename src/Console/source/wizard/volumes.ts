// The forms for pools and volumes.
import { poolNames } from "../storage/pools";
import { addressField, choices, hostFields, hostsOf, isHost, missingDriver, nameField, type Field, type Recipe } from "./recipe";

export const poolField: Field = {
  name: "pool",
  label: "Pool",
  help: "Both of its hosts keep a copy.",
  initial: () => poolNames()[0] ?? "",
  options: () => choices(poolNames()),
};

export const sizeField: Field = { name: "size", label: "Disk size", help: "It can grow later, but not shrink.", placeholder: "20G" };

export const poolNeeds = () => [poolNames().length > 0 ? "Both hosts of the pool are online." : "There is no pool yet: add one first."];

export const pool: Recipe = {
  title: "A pool",
  summary: "Space for replicated volumes and virtual machines, on one empty disk in each of two hosts.",
  fields: [nameField("Name of the pool."), ...hostFields(() => 2, "A disk that holds data is refused.")],
  request: (values) => ({ case: "pool", value: { name: values.name, hosts: hostsOf(values) } }),
  missing: (values) => missingDriver("drbd", isHost(values)),
  needs: () => ["Both hosts have lvm2 and drbd-utils."],
  result: ({ name }) => ["resource", name!],
};

export const volume: Recipe = {
  title: "A file system in a pool",
  summary: "A replicated ext4 volume that is mounted on one host at a time.",
  fields: [
    nameField("Name of the volume."),
    poolField,
    sizeField,
    { name: "directory", label: "Directory", help: "Where it is mounted.", placeholder: "/srv/shop" },
    { name: "backup", label: "Backup", help: "Fills it from the backup at this path, or the newest one below it.", optional: true },
  ],
  request: ({ name, pool, size, directory, nfs_clients: nfsClients, address, backup }) => ({
    case: "volume",
    value: { name, pool, size, directory, nfsClients, address, backup },
  }),
  needs: poolNeeds,
  result: ({ name }) => ["resource", name!],
};

export const share: Recipe = {
  ...volume,
  title: "An NFS share",
  summary: "Files on a volume in a pool, under an address that moves with them.",
  fields: [
    ...volume.fields,
    addressField,
    {
      name: "nfs_clients",
      label: "Clients",
      help: "The hosts or networks that may mount it, with commas between.",
      placeholder: "10.1.4.0/24",
      fills: ({ name }) => `Resource/${name}-nfs spec.parameters.clients`,
    },
  ],
  needs: () => [...poolNeeds(), "Both hosts have an NFS server that exports nothing else: nfs-kernel-server in Debian."],
};
