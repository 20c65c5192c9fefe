// The forms of the wizard. The cluster checks what is filled in, and makes the objects.
import type { MessageInitShape } from "@bufbuild/protobuf";
import type { ExpandRequestSchema } from "../../generated/microkernel/v1/recipe_pb.js";
import { isPresent, nodes } from "../api/status";

/** By the name of each field that is asked for and filled in. */
export type Values = Readonly<Record<string, string>>;

export interface Field {
  /** Its path in the recipe, by which the cluster names a mistake in it. */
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
  /** Whether it has several lines. */
  isLong?: boolean;
  /** Whether it is hidden while it is typed. */
  isSecret?: boolean;
  /** Whether it may stay empty. */
  optional?: boolean;
  /** Another path whose mistakes belong here. */
  also?: string;
  /** Where its value goes, so that what is wrong there is said at the field: "Resource/shop-ip spec.parameters.ip", or how that begins. */
  fills?: (values: Values) => string;
}

export interface Recipe {
  title: string;
  summary: string;
  fields: readonly Field[];
  request: (values: Values) => NonNullable<MessageInitShape<typeof ExpandRequestSchema>["recipe"]>;
  /** The drivers to install first, a sentence each. Nothing is created while one is missing. */
  missing?: (values: Values) => readonly string[];
  /** What else the hosts need for it. */
  needs: (values: Values) => readonly string[];
  /** What to look at once it is created. */
  result: (values: Values) => readonly [kind: "group" | "resource", name: string];
  /** The label of its button. Default: that the result is to be created. */
  button?: string;
  /** What to say then. Default: that the result is created. */
  done?: (values: Values) => string;
}

/** Says which of some nodes lack a driver that a recipe needs. The drivers of an absent node are not known. */
export function missingDriver(driver: string, isMeant: (node: string) => boolean): string[] {
  const lacking = nodes.value.filter((node) => isPresent(node) && isMeant(node.name) && !node.drivers.some(({ name }) => name === driver));
  return lacking.length === 0 ? [] : [`Install microkernel-driver-${driver} on ${lacking.map(({ name }) => name).join(" and ")}.`];
}

export const nameField = (help: string): Field => ({ name: "name", label: "Name", help, placeholder: "shop" });

export const addressField: Field = {
  name: "address",
  label: "Address",
  help: "The address that clients use, with its prefix length. It moves with the service.",
  placeholder: "10.1.4.150/24",
  fills: ({ name }) => `Resource/${name}-ip spec.parameters.`,
};

export const choices = (names: readonly string[]) => names.map((name) => [name, name] as const);
export const members = () => nodes.value.filter(({ witness }) => !witness).map(({ name }) => name);

const places = ["First", "Second", "Third"];

/** Asks for up to three hosts, each with a disk. */
export const hostFields = (count: (values: Values) => number, diskHelp: string) =>
  places.flatMap((place, index): Field[] => {
    const when = (values: Values) => index < count(values);
    return [
      {
        name: `hosts[${index}].node`,
        label: `${place} node`,
        help: "",
        options: () => choices(members()),
        initial: () => members()[index] ?? members()[0] ?? "",
        when,
      },
      { name: `hosts[${index}].disk`, label: `${place} disk`, help: index === 0 ? diskHelp : "", placeholder: "/dev/sdb", when },
      {
        name: `hosts[${index}].address`,
        label: `Address of the ${place.toLowerCase()} node`,
        help: index === 0 ? "The other nodes reach its disk there." : "",
        placeholder: "its address on the first ring",
        optional: true,
        when,
      },
    ];
  });

export const hostsOf = (values: Values) =>
  places
    .map((_, index) => ({
      node: values[`hosts[${index}].node`],
      disk: values[`hosts[${index}].disk`],
      address: values[`hosts[${index}].address`],
    }))
    .filter(({ node }) => node);

export const isHost = (values: Values) => (node: string) => hostsOf(values).some((host) => host.node === node);
