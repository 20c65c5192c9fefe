import type { Declared } from "../api/objects";
import { wordsOf } from "../manifest/help";
import { fieldsIn, manifestOf, type Fields, type Tree } from "../manifest/tree";
import { Facts } from "../components/Page";

/** What an object says that is not the default. */
export function SpecFacts({ object }: { object: Declared | undefined }) {
  const { parameters, ...rest } = fieldsIn(object && manifestOf(object).spec);
  const facts = [...Object.entries(rest).map(([name, value]) => [wordsOf(name), value] as const), ...Object.entries(fieldsIn(parameters))];
  if (facts.length === 0) return <p class="empty">Everything has its default.</p>;
  return (
    <Facts
      facts={facts.map(([name, value]) => [
        name,
        <span key={name} class="long">
          {textOf(value)}
        </span>,
      ])}
    />
  );
}

function textOf(value: Tree): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "object") return `${value}`;
  if (Array.isArray(value)) return value.map(textOf).join(typeof value[0] === "object" ? "\n" : ", ");
  return (
    Object.entries(value as Fields)
      .map(([name, one]) => `${name}: ${textOf(one)}`)
      .join(", ") || "yes"
  );
}
