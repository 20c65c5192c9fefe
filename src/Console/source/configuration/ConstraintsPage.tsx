import { Role } from "../../generated/microkernel/v1/clone_pb.js";
import { OrderAction, OrderKind, type ResourceSet } from "../../generated/microkernel/v1/constraint_pb.js";
import { allOf, kindOf, nameOf, type Declared } from "../api/objects";
import { to } from "../app/route";
import { infinity } from "../manifest/scalars";
import { PageHeading, Panel } from "../components/Page";
import { Table } from "../components/Table";
import { count } from "../components/words";
import { create, objectOffers } from "./actions";
import { ObjectTable } from "./ObjectTable";

const kinds = ["location", "colocation", "order"] as const;

/** Offers a form for each kind of constraint, about a resource where one is named. */
export const newConstraints = (...about: string[]) =>
  ["Location", "Colocation", "Order"].flatMap((kind) => create(`New ${kind.toLowerCase()}`, to("new", kind, ...about)));

export const ConstraintsPage = () => (
  <>
    <PageHeading title="Constraints" offers={newConstraints()}>
      Where resources run, what runs together, and what starts first.
    </PageHeading>
    <Panel title="All constraints" look="bare">
      <ConstraintTable constraints={kinds.flatMap((kind) => allOf(kind).map(({ object }) => object))} />
    </Panel>
  </>
);

/** Constraints, each in a sentence; `brief` leaves their names out. */
export function ConstraintTable({ constraints, brief }: { constraints: readonly Declared[]; brief?: boolean }) {
  const empty = "There are none.";
  return brief ? (
    <Table
      rows={constraints}
      nameOf={(one) => `${kindOf(one)} ${nameOf(one)}`}
      columns={[{ title: "Meaning", cell: sentenceOf }]}
      offers={objectOffers}
      empty={empty}
    />
  ) : (
    <ObjectTable
      rows={constraints.map((object) => ({ object }))}
      empty={empty}
      columns={[
        { title: "Kind", minor: true, cell: ({ object }) => kindOf(object) },
        { title: "Meaning", cell: ({ object }) => sentenceOf(object) },
      ]}
    />
  );
}

const inRole = (name: string, role: Role) =>
  [Role.PROMOTED, Role.UNPROMOTED].includes(role) ? `${name} (${Role[role]!.toLowerCase()})` : name;

const setsWords = (sets: readonly ResourceSet[], between: string) =>
  sets.map(({ resources }) => `{${resources.join(", ")}}`).join(` ${between} `);

/** Takes the words for INFINITY, -INFINITY, a score for and a score against. */
const byScore = (score: number, [must, never, prefers, avoids]: readonly string[], other: string) =>
  score >= infinity
    ? `${must} ${other}`
    : score <= -infinity
      ? `${never} ${other}`
      : `${score >= 0 ? prefers : avoids} ${other} (score ${score})`;

const deeds = {
  [OrderAction.START]: "starts",
  [OrderAction.STOP]: "stops",
  [OrderAction.PROMOTE]: "is promoted",
  [OrderAction.DEMOTE]: "is demoted",
};

function sentenceOf({ spec }: Declared): string {
  const together = ["only runs with", "never runs with", "prefers to run with", "avoids"];
  switch (spec.case) {
    case "location": {
      const { resource, role, score, node, rules } = spec.value;
      return `${inRole(resource, role)} ${rules.length > 0 ? `is placed by ${count(rules.length, "rule")}` : byScore(score, ["belongs on", "never runs on", "prefers", "avoids"], node)}`;
    }
    case "colocation": {
      const { resource, resourceRole, with: other, withRole, score, sets } = spec.value;
      return sets.length > 0
        ? `Each of ${setsWords(sets, "and")} ${byScore(score, together, "the others")}`
        : `${inRole(resource, resourceRole)} ${byScore(score, together, inRole(other, withRole))}`;
    }
    case "order": {
      const { first, then, firstAction, thenAction, kind, sets } = spec.value;
      const words =
        sets.length > 0
          ? setsWords(sets, "before")
          : `${first} ${deeds[firstAction || OrderAction.START]} before ${then} ${deeds[thenAction || firstAction || OrderAction.START]}`;
      if (kind === OrderKind.SERIALIZE)
        return `${sets.length > 0 ? setsWords(sets, "and") : `${first} and ${then}`} never act at the same time`;
      return kind === OrderKind.OPTIONAL ? `${words}, if both happen` : words;
    }
    default:
      return "";
  }
}
