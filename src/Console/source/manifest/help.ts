// What the fields of manifests are called in forms, and what they mean: the comments of the protos.
import type { DescEnumValue, DescField, DescMessage } from "@bufbuild/protobuf";
import { help } from "../../generated/help";
import { capital } from "../components/words";

const abbreviations = /\b(ca|id|mtu|snmp|tls|ttl|url)\b/gi;

/** Writes a name as words: "No quorum policy" for noQuorumPolicy. */
export const wordsOf = (name: string) =>
  capital(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase()).replaceAll(abbreviations, (word) => word.toUpperCase());

/** Names of values and fields are written as the form shows them. */
function inWords(comment: string, prefix?: string): string {
  return comment
    .replaceAll(/\b[A-Z]+(_[A-Z]+)+\b/g, (name) =>
      prefix && name.startsWith(prefix) ? `“${wordsOf(name.slice(prefix.length).replaceAll("_", " "))}”` : name,
    )
    .replaceAll(/`(\w+)`/g, (_, name: string) => `“${wordsOf(name.replaceAll("_", " "))}”`)
    .replaceAll("`", "");
}

/** A comment of two words, as "The node.", only repeats the label. */
export function helpOnField(field: DescField): string {
  const comment = help[`${field.parent.typeName}.${field.name}`] ?? "";
  return comment.split(" ").length > 2 ? inWords(comment, field.enum?.sharedPrefix?.toUpperCase()) : "";
}

export const helpOnMessage = (message: DescMessage) => inWords(help[message.typeName] ?? "");

export const helpOnValue = (value: DescEnumValue) => inWords(help[value.name] ?? "");
