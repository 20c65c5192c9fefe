// What the wizard can build, and the objects that it makes of what somebody has filled in.
import type { MessageInitShape } from "@bufbuild/protobuf";
import type { ResourceSpecSchema } from "../../generated/microkernel/v1/resource_pb.js";
import { object } from "../api/change";
import { allOf, type Declared } from "../api/objects";
import { nodes } from "../api/status";

export type Values = Readonly<Record<string, string>>;

export interface Field {
  name: string;
  label: string;
  help: string;
  placeholder?: string;
  /** What it begins with. */
  initial?: () => string;
  /** Values to choose from; without them it is a text. */
  options?: () => readonly (readonly [value: string, label: string])[];
  /** Agents that may be meant, by how their names begin. */
  agents?: readonly string[];
  /** Whether it is asked for. */
  when?: (values: Values) => boolean;
  /** Says what is wrong with its value; empty: nothing. */
  wrong?: (values: Values) => string;
  /** Where its value goes, so that what is wrong there is said at the field: "Resource/shop-ip spec.parameters.ip", or how that begins. */
  fills?: (values: Values) => string;
}

export interface Recipe {
  title: string;
  summary: string;
  fields: readonly Field[];
  objects: (values: Values) => Declared[];
  /** What the hosts need for it. */
  needs: (values: Values) => readonly string[];
  /** What is left to do by hand once it is created. */
  afterwards: (values: Values) => readonly string[];
  /** What to look at then. */
  result: (values: Values) => readonly [kind: "group" | "resource", name: string];
}

/** Says which of some nodes lack a driver that a recipe needs. */
export function missingDriver(driver: string, isMeant: (node: string) => boolean = () => true): string[] {
  const lacking = nodes.value.filter(
    ({ name, witness, drivers }) => !witness && isMeant(name) && !drivers.some((one) => one.name === driver),
  );
  return lacking.length === 0 ? [] : [`Install microkernel-driver-${driver} on ${lacking.map(({ name }) => name).join(" and ")}.`];
}

export const resource = (
  name: string,
  agent: string,
  parameters: Record<string, string>,
  more: MessageInitShape<typeof ResourceSpecSchema> = {},
): Declared => object(name, { case: "resource", value: { ...more, agent, parameters } as MessageInitShape<typeof ResourceSpecSchema> });

export const nameField = (help: string): Field => ({ name: "name", label: "Name", help, placeholder: "shop" });

/** Says of the field with a name that its value is no absolute path. */
export const absolute = (name: string) => (values: Values) =>
  !values[name] || values[name].startsWith("/") ? "" : `'${values[name]}' is not an absolute path: expected one that begins with /.`;

export const addressField: Field = {
  name: "address",
  label: "Address",
  help: "The address that clients use, with its prefix length. It moves with the service.",
  placeholder: "10.1.4.150/24",
  fills: ({ name }) => `Resource/${name}-ip spec.parameters.`,
};

export function addressOf({ name, address = "" }: Values, more: MessageInitShape<typeof ResourceSpecSchema> = {}): Declared {
  const [ip = "", length] = address.trim().split(/\/(.*)/);
  return resource(`${name}-ip`, "ocf:heartbeat:IPaddr2", { ip, ...(length && { cidr_netmask: length }) }, more);
}

/** The first number, by which NFS clients know a file system, that no export has. */
export function freeFsid(): number {
  const exports = allOf("resource").filter(({ spec }) => spec.agent === "ocf:heartbeat:exportfs");
  return 1 + Math.max(0, ...exports.map(({ spec }) => Number(spec.parameters.fsid) || 0));
}
