// What may be written at a place of a manifest: fields and values by the API's descriptors, names of what is declared, and the
// parameters of the agent.
import { ScalarType, type DescField, type DescMessage } from "@bufbuild/protobuf";
import { AgentParameterType, type AgentInfo } from "../../generated/microkernel/v1/agent_pb.js";
import { declared } from "../api/objects";
import { fieldOf, formOf, isRequired, kinds, messageOf, metadataFields, referenceOf } from "../manifest/forms";
import { enumNames, isScore } from "../manifest/scalars";
import type { Place } from "./place";

export interface Suggestion {
  text: string;
  /** What it takes or means. */
  detail: string;
  /** Whether it is one of a fixed set of values, so that a part of it means nothing. Names and agents are not. */
  isKeyword?: boolean;
}

const shownMax = 40;

/** What is known beside the descriptors. */
export interface Known {
  agents: readonly string[];
  agent: AgentInfo | undefined;
}

export function suggestionsAt({ path, key, word, document }: Place, known: Known): Suggestion[] {
  const all = key === undefined ? keysIn(path, document, known) : valuesOf([...path, key], document, known);
  const wanted = word.toLowerCase();
  const isFinished = all.some(({ text }) => text.toLowerCase() === wanted);
  return (isFinished ? [] : all)
    .filter(({ text }) => text.toLowerCase().includes(wanted))
    .sort((one, other) => Number(other.text.toLowerCase().startsWith(wanted)) - Number(one.text.toLowerCase().startsWith(wanted)))
    .slice(0, shownMax);
}

/** Whether a suggestion only completes a word that could not stand by itself. */
export const completes = ({ text, isKeyword }: Suggestion, { word }: Place) =>
  (isKeyword || text.endsWith(":")) && text.toLowerCase().startsWith(word.toLowerCase());

const kindIn = (document: string) => /^kind:\s*(\w+)/m.exec(document)?.[1] ?? "";

/** Follows keys down to a field. */
function findField(path: readonly string[], document: string): { type?: DescMessage; field?: DescField; isEntry: boolean } {
  const [part, ...rest] = path;
  let type: DescMessage | undefined =
    part === "metadata" ? metadataFields : part === "spec" ? kinds.get(kindIn(document))?.message : undefined;
  let field: DescField | undefined;
  let isEntry = false;
  for (const name of rest) {
    // Below a map comes a name of somebody's own.
    if (field?.fieldKind === "map" && !isEntry) {
      isEntry = true;
      type = messageOf(field);
      continue;
    }
    field = type && fieldOf(type, name);
    isEntry = false;
    type = field && (field.fieldKind === "map" ? undefined : messageOf(field));
  }
  return { ...(type && { type }), ...(field && { field }), isEntry };
}

function keysIn(path: readonly string[], document: string, { agent }: Known): Suggestion[] {
  if (path.length === 0) return ["kind", "metadata", "spec"].map((text) => ({ text: `${text}:`, detail: "" }));
  const { type, field, isEntry } = findField(path, document);
  if (field?.fieldKind === "map" && !isEntry) {
    const isSecret = field.jsonName === "secretParameters";
    return ["parameters", "secretParameters"].includes(field.jsonName)
      ? (agent?.parameters ?? [])
          .filter((one) => one.secret === isSecret && !one.deprecated && !one.family)
          .map(({ name, summary, required }) => ({ text: `${name}:`, detail: `${required ? "needed. " : ""}${summary}` }))
      : [];
  }
  if (field?.fieldKind === "list" && !type) return valuesOf(path, document, { agents: [], agent });
  return (type?.fields ?? [])
    .filter((one) => !["generation", "revision", "created", "holds", "endedHolds", "manifestHolds"].includes(one.jsonName))
    .map((one) => ({ text: `${one.jsonName}:`, detail: `${isRequired(one) ? "needed: " : ""}${formOf(one)}` }));
}

function valuesOf(path: readonly string[], document: string, { agents, agent }: Known): Suggestion[] {
  const plain = (texts: readonly string[]) => texts.map((text) => ({ text, detail: "" }));
  const keywords = (texts: readonly string[]) => texts.map((text) => ({ text, detail: "", isKeyword: true }));
  if (path.join() === "kind") return keywords([...kinds.keys()]);
  const { field } = findField(path, document);
  if (!field) return [];
  if (field.jsonName === "agent") return plain(agents);
  if (field.fieldKind === "map") {
    const parameter = agent?.parameters.find(({ name }) => name === path.at(-1));
    return plain(parameter?.type === AgentParameterType.BOOLEAN ? ["true", "false"] : (parameter?.options ?? []));
  }
  if (field.enum) return keywords(enumNames(field.enum));
  if (field.scalar === ScalarType.BOOL) return keywords(["true", "false"]);
  if (isScore(field)) return plain(["INFINITY", "-INFINITY"]);
  const kind = referenceOf(field);
  // Where a resource is named, a group may be.
  return !kind
    ? []
    : [...(declared.value?.keys() ?? [])]
        .map((one) => one.split("/") as [string, string])
        .filter(([one]) => one === kind || (kind === "Resource" && one === "Group"))
        .map(([one, name]) => ({ text: name, detail: one }));
}
