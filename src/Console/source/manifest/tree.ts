// Objects as manifests have them: what `mkctl get -o yaml` prints, before it is text.
import type { DescField, Message } from "@bufbuild/protobuf";
import { reflect, type ReflectMessage } from "@bufbuild/protobuf/reflect";
import { base64Encode } from "@bufbuild/protobuf/wire";
import type { Duration, Timestamp } from "@bufbuild/protobuf/wkt";
import { timestampDate } from "@bufbuild/protobuf/wkt";
import { ObjectSchema } from "../../generated/microkernel/v1/object_pb.js";
import { kindOf, type Declared } from "../api/objects";
import { durationText, enumText, isScore, scoreOf } from "./scalars";

export type Tree = string | number | boolean | readonly Tree[] | Fields;
export type Fields = { readonly [key: string]: Tree };

/** Returns fields with one of them changed; undefined takes it away. */
export function withField(fields: Fields, name: string, value: Tree | undefined): Fields {
  const { [name]: _, ...rest } = fields;
  return value === undefined ? rest : { ...fields, [name]: value };
}

/** Returns the fields of a value that is a mapping, or is not set. */
export const fieldsIn = (value: Tree | undefined) => (value ?? {}) as Fields;

/** Returns the manifest of an object; what has its default is left out. */
export function manifestOf(object: Declared): Fields {
  const whole = reflect(ObjectSchema, object);
  const spec = whole.oneofCase(ObjectSchema.oneofs[0]!);
  const [metadata, fields] = [ObjectSchema.field.metadata, spec].map((field) =>
    field && whole.isSet(field) ? fieldsOf(whole.get(field) as ReflectMessage) : {},
  );
  return { kind: kindOf(object), metadata: metadata!, ...(Object.keys(fields!).length > 0 && { spec: fields! }) };
}

/** Returns the manifest of an object as people write it: without what the cluster sets. */
export function writtenOf(object: Declared): Fields {
  const manifest = manifestOf(object);
  const { generation: _generation, revision: _revision, created: _created, ...metadata } = fieldsIn(manifest.metadata);
  return { ...manifest, metadata };
}

function fieldsOf(message: ReflectMessage): Fields {
  return Object.fromEntries(
    message.fields.filter((field) => message.isSet(field)).map((field) => [field.jsonName, treeOf(message, field)]),
  );
}

function treeOf(message: ReflectMessage, field: DescField): Tree {
  switch (field.fieldKind) {
    case "list":
      return [...message.get(field)].map((item) => singleOf(field, item));
    case "map":
      return Object.fromEntries(
        [...message.get(field)].map(([key, value]) => [`${key}`, singleOf(field, value)] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
      );
    default:
      return singleOf(field, message.get(field));
  }
}

/** A number too large for JavaScript stays a text. */
const exactly = (value: bigint) => (Number.isSafeInteger(Number(value)) ? Number(value) : `${value}`);

function singleOf(field: DescField, value: unknown): Tree {
  if (field.enum) return enumText(field.enum, value as number);
  if (value instanceof Uint8Array) return base64Encode(value);
  if (!field.message) return isScore(field) ? scoreOf(value as number) : typeof value === "bigint" ? exactly(value) : (value as Tree);
  const { message } = value as ReflectMessage;
  switch (field.message.typeName) {
    case "google.protobuf.Duration":
      return durationText(message as Message as Duration);
    case "google.protobuf.Timestamp":
      return timestampDate(message as Message as Timestamp).toISOString();
    default:
      return fieldsOf(value as ReflectMessage);
  }
}
