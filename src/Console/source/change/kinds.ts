// What the forms of the kinds do not have in common.
import { changed } from "../api/change";
import { allOf, declared, type Declared } from "../api/objects";
import { nodes } from "../api/status";
import { levelFor, nextLevel, unfenced } from "../fencing/devices";
import type { Fields } from "../manifest/tree";
import type { Options } from "./Field";

export interface KindForm {
  /** Returns the address of the page that shows it, in parts. */
  home: (name: string) => string[];
  /** Returns the spec that a new one begins with; the hint is the rest of the address. */
  begin?: (hint: string) => Fields;
  /** Returns a name for a new one; empty while too little is known. */
  suggest?: (spec: Fields, joined: string) => string;
  /** Whose agents it takes. */
  agents?: "resources" | "fencing";
  /** What a new one can be made a part of. */
  joins?: { label: string; options: () => Options; begin: (hint: string) => string; objects: (name: string, choice: string) => Declared[] };
}

const page = (name: string) => () => [name];
const pair = (one: unknown, word: string, other: unknown) => (one && other ? `${one}-${word}-${other}` : "");
const hosts = () => nodes.value.filter(({ witness }) => !witness).map(({ name }) => name);

export const kindForms: ReadonlyMap<string, KindForm> = new Map(
  Object.entries<KindForm>({
    Cluster: { home: page("settings") },
    Node: { home: (name) => ["node", name] },
    Ring: { home: page("rings"), begin: () => ({ addresses: nodes.value.map(({ name }) => ({ node: name })) }) },
    Secret: { home: page("secrets"), begin: () => ({ values: { password: "" } }) },
    File: { home: page("files") },
    Alert: { home: page("notifications"), begin: (way) => (way === "mail" ? { mail: { to: [""] } } : { [way || "webhook"]: {} }) },
    Group: { home: (name) => (name ? ["group", name] : ["resources"]), begin: (members) => ({ members: members.split(",") }) },
    Location: {
      home: page("constraints"),
      begin: (resource) => ({ ...(resource && { resource }), score: "100" }),
      suggest: ({ resource, node }) => pair(resource, "on", node),
    },
    Colocation: {
      home: page("constraints"),
      begin: (resource) => ({ ...(resource && { resource }), score: "INFINITY" }),
      suggest: (spec) => pair(spec.resource, "with", spec.with),
    },
    Order: {
      home: page("constraints"),
      begin: (then) => ({ ...(then && { then }) }),
      suggest: ({ first, then }) => pair(first, "before", then),
    },
    FencingLevel: {
      home: page("fencing"),
      begin: () => ({ node: unfenced()[0] ?? hosts()[0] ?? "", level: nextLevel(unfenced()[0] ?? hosts()[0] ?? ""), devices: [{}] }),
      suggest: ({ node, level }) => (node && level ? `${node}-${level}` : ""),
    },
    FenceDevice: {
      home: page("fencing"),
      agents: "fencing",
      suggest: (_, node) => node && `fence-${node}`,
      joins: {
        label: "Node that it switches off",
        options: () => [...hosts().map((name) => [name, name] as const), ["", "none yet: levels will name it"]],
        begin: (node) => node || (unfenced()[0] ?? ""),
        objects: (device, node) => [levelFor(device, node)],
      },
    },
    Resource: {
      home: (name) => (name ? ["resource", name] : ["resources"]),
      agents: "resources",
      joins: {
        label: "Group",
        options: () => [
          ["", "none: it runs by itself"],
          ...allOf("group").map(({ name }) => [name, `${name}: with it, started last`] as const),
        ],
        begin: (group) => group,
        objects: (name, group) =>
          [declared.value?.get(`Group/${group}`) ?? []]
            .flat()
            .map((one) => changed(one, ({ spec }) => spec.case === "group" && spec.value.members.push(name))),
      },
    },
  }),
);
