// What a field of a manifest takes, from the descriptors of the API.
import { getOption, ScalarType, type DescField, type DescMessage } from "@bufbuild/protobuf";
import { ObjectMetaSchema, ObjectSchema } from "../../generated/microkernel/v1/object_pb.js";
import { reference, required } from "../../generated/microkernel/v1/options_pb.js";
import { enumNames, isScore } from "./scalars";

export const durationForm = "a duration with its unit, such as 500ms, 20s, 1m30s or 2h";

const isSingle = (type: DescMessage) => ["google.protobuf.Duration", "google.protobuf.Timestamp"].includes(type.typeName);

/** Returns the message whose fields a field has; undefined for a single value. */
export function messageOf(field: DescField): DescMessage | undefined {
  const type = field.message;
  return type && !isSingle(type) ? type : undefined;
}

export const fieldOf = (type: DescMessage, name: string) => type.fields.find((field) => field.jsonName === name || field.name === name);

export const isRequired = (field: DescField) => getOption(field, required);

/** Returns the kind of object that a field names; empty for none. */
export const referenceOf = (field: DescField) => getOption(field, reference);

/** Says what a single value of a field is. */
export function valueForm(field: DescField): string {
  if (field.enum) return `one of ${enumNames(field.enum).join(", ")}`;
  if (field.message) return field.message.typeName.endsWith("Duration") ? durationForm : "a time, such as 2026-01-31T12:00:00Z";
  if (isScore(field)) return "a score: a whole number, INFINITY or -INFINITY";
  switch (field.scalar) {
    case ScalarType.BOOL:
      return "true or false";
    case ScalarType.UINT32:
    case ScalarType.UINT64:
      return "a whole number, 0 or more";
    case ScalarType.INT32:
    case ScalarType.INT64:
      return "a whole number";
    case ScalarType.DOUBLE:
    case ScalarType.FLOAT:
      return "a number";
    default:
      return referenceOf(field) ? `the name of a ${referenceOf(field)}` : "a text";
  }
}

export function formOf(field: DescField): string {
  const single = messageOf(field) ? "fields" : valueForm(field);
  return field.fieldKind === "map" ? `names, each with ${single}` : field.fieldKind === "list" ? `a list, each ${single}` : single;
}

/** Every kind of object with its field. */
export const kinds: ReadonlyMap<string, DescField> = new Map(
  ObjectSchema.oneofs[0]!.fields.map((field) => [field.localName.charAt(0).toUpperCase() + field.localName.slice(1), field]),
);

export const metadataFields = ObjectMetaSchema;
