// Which resources are disks, paths, links and guests, and what is declared of them.
import type { ResourceStatus } from "../../generated/microkernel/v1/status_pb.js";
import { specOf } from "../api/objects";
import { resources } from "../api/status";

const agents = {
  disks: ["drbd:resource", "drbd:volume", "ocf:linbit:drbd"],
  arrays: ["md:array"],
  maps: ["multipath:map"],
  sessions: ["iscsi:session"],
  targets: ["iscsi:target"],
  links: ["bonding:bond", "bonding:bridge", "bonding:vlan"],
  guests: ["libvirt:domain", "xen:domain", "ocf:heartbeat:VirtualDomain", "ocf:heartbeat:Xen"],
};

export type Kind = keyof typeof agents;

export const allOfKind = (kind: Kind) => resources.value.filter(({ agent }) => agents[kind].includes(agent));

/** Returns a parameter as it is for a node: drivers take "on.NODE.device" over "device". */
export function parameterAt({ name }: ResourceStatus, node: string, parameter: string): string {
  const parameters = specOf("resource", name)?.parameters ?? {};
  return parameters[`on.${node}.${parameter}`] ?? parameters[parameter] ?? "";
}

/** Returns the nodes that have a leg of an array. */
export const legsOf = ({ name }: ResourceStatus): string[] =>
  Object.keys(specOf("resource", name)?.parameters ?? {})
    .flatMap((key) => /^on\.(.+)\.leg$/.exec(key)?.slice(1) ?? [])
    .sort();

export const listOf = (text: string) =>
  text
    .split(",")
    .map((one) => one.trim())
    .filter(Boolean);
