// Which fields a form begins with, and what some are called. All others are behind "More settings", so that a new field of the
// protos has its place without a line here.
import type { DescField, DescMessage } from "@bufbuild/protobuf";
import { wordsOf } from "../manifest/help";

const first: Record<string, readonly string[]> = {
  ClusterSpec: [
    "noQuorumPolicy",
    "fencingEnabled",
    "stickiness",
    "heartbeatTimeout",
    "operationTimeout",
    "monitorInterval",
    "batchLimit",
    "placementStrategy",
  ],
  NodeSpec: ["attributes", "utilization"],
  RingSpec: ["addresses", "port"],
  FenceDeviceSpec: ["delay", "timeout"],
  FencingStep: ["device"],
  ResourceSpec: ["operations", "clone", "stickiness", "migrationThreshold"],
  OperationSpec: ["operation", "timeout", "interval"],
  CloneSpec: ["max", "promotable"],
  GroupSpec: ["members", "clone", "stickiness"],
  LocationSpec: ["resource", "node", "score"],
  ColocationSpec: ["resource", "with", "score"],
  OrderSpec: ["first", "then", "kind"],
  ResourceSet: ["resources"],
  FileSpec: ["path", "text", "owner", "group", "mode"],
  AlertSpec: ["criticalOnly"],
  MailAlert: ["server", "from", "to", "tls", "username", "password"],
  WebhookAlert: ["url", "format", "token"],
  ScriptAlert: ["path", "recipient"],
};

const labels: Record<string, string> = {
  "ResourceSpec.operations": "Monitors and timeouts",
  "ResourceSpec.clone": "Run on several nodes (clone)",
  "GroupSpec.clone": "Run on several nodes (clone)",
  "GroupSpec.members": "Members, in the order of their start",
  "CloneSpec.max": "Instances",
  "CloneSpec.nodeMax": "Instances on one node",
  "CloneSpec.min": "Instances needed",
  "PromotableSpec.max": "Promoted instances",
  "PromotableSpec.nodeMax": "Promoted on one node",
};

/** What one entry of a list is, where that is not its name without the s. */
const entries: Record<string, string> = { addresses: "address", to: "recipient" };

export const isFirst = (type: DescMessage, field: DescField) => first[type.name]?.includes(field.jsonName) ?? true;

/** Returns the fields of a type, those that it begins with in their order. */
export function fieldsInOrder(type: DescMessage): DescField[] {
  const place = ({ jsonName }: DescField) => (first[type.name]?.indexOf(jsonName) ?? -1) + 1 || type.fields.length + 1;
  return type.fields.toSorted((one, other) => place(one) - place(other));
}

export const labelOf = (field: DescField) => labels[`${field.parent.name}.${field.jsonName}`] ?? wordsOf(field.jsonName);

export const entryOf = ({ jsonName }: DescField) => entries[jsonName] ?? wordsOf(jsonName).toLowerCase().replace(/s$/, "");
