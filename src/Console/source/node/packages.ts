// Which packages bring which drivers, as packaging/debian/control has it.

/** The drivers and sidecars that come with the package "microkernel". */
const included = ["drill", "fencing", "heartbeat", "jobs", "journal", "notify", "ocf", "signin"];

const separate = ["arbiter", "bonding", "dlm", "drbd", "iscsi", "libvirt", "md", "multipath", "restic", "xen"];

/** Returns undefined for a driver that is not Microkernel's. */
function packageOf(driver: string): string | undefined {
  if (included.includes(driver)) return "microkernel";
  if (driver === "etcd") return "microkernel-etcd-gateway";
  return separate.includes(driver) ? `microkernel-driver-${driver}` : undefined;
}

/** Returns the packages of a node that has some drivers, and the drivers that come from elsewhere. */
export const packagesFor = (drivers: readonly string[]): { packages: string[]; foreign: string[] } => ({
  packages: [...new Set(["microkernel", ...drivers.flatMap((driver) => packageOf(driver) ?? [])])].sort(),
  foreign: [...new Set(drivers.filter((driver) => !packageOf(driver)))].sort(),
});
