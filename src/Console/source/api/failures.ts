// Why calls failed, in words.
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { Code, ConnectError } from "@connectrpc/connect";
import { CallFailureCode, CallFailureSchema, ForcibleRiskSchema } from "../../generated/microkernel/v1/obstacle_pb.js";

/** Something wrong with a field of an object. */
export interface FieldProblem {
  /** The object, as "Resource/web"; empty where that is not known. */
  about: string;
  /** As "spec.parameters.ip"; empty where it is about no field. */
  path: string;
  text: string;
  /** Where it stands, if it was written as text. */
  line?: number;
}

/** Writes a path in one way: the core quotes names that have dots, as spec.parameters["lun.1"], and drivers do not. */
export const plainPath = (path: string) => path.replaceAll(/\["(.*?)"\]/g, ".$1");

/** Says what a problem is about, and what it is: "Resource/web: spec.parameters.ip: it is no address". */
export const sentenceOf = ({ about, path, text }: FieldProblem) => [about, path, text].filter(Boolean).join(": ");

/** The core advises flags of mkctl, which a browser does not have. */
export const withoutFlags = (text: string): string =>
  text
    .replaceAll("use --force", "force it with mkctl")
    .replaceAll("--force would also", "Forcing it would also")
    .replaceAll("Read all of it with --dry-run --force", "A forced dry run of mkctl shows all of it");

/** Whether the connection failed, or a proxy could not reach the node. Browsers report the former as a TypeError. */
export const isUnreachable = (error: unknown): boolean =>
  error instanceof ConnectError && (error.cause instanceof TypeError || /^HTTP 50[234]$/.test(error.rawMessage));

const hasCode = (error: unknown, code: CallFailureCode): boolean =>
  ConnectError.from(error)
    .findDetails(CallFailureSchema)
    .some((detail) => detail.code === code);

/** Whether somebody else has changed an object meanwhile. A core of 0.4.0 sends no code, so its message is shown alone. */
export const isConflict = (error: unknown): boolean => hasCode(error, CallFailureCode.OBJECT_CHANGED);

/** The console itself has found that a preview is no longer true. */
export class OutdatedPreview extends Error {}

/** Whether a change was not made because it would now do something else than its preview showed. */
export const isPreviewOutdated = (error: unknown): boolean =>
  error instanceof OutdatedPreview || hasCode(error, CallFailureCode.PREVIEW_OUTDATED);

/** Says why a call failed. */
export function wordsFor(error: unknown): string {
  if (isUnreachable(error)) return "The node does not respond. If you asked for a change, check the status before you try again.";
  if (isPreviewOutdated(error))
    return "Nothing was done, because the cluster has changed since the preview. Check the new preview, and confirm again.";
  const failure = ConnectError.from(error);
  if (isConflict(error)) return `${failure.rawMessage}. Somebody else has changed it, so nothing was saved. Review it again.`;
  const risk = riskOf(error);
  if (risk) return `The cluster advises against it: ${risk}.`;
  switch (failure.code) {
    case Code.Unavailable:
      return `The cluster cannot do it now: ${failure.rawMessage}. Try again in a moment.`;
    case Code.DeadlineExceeded:
      return "The request timed out, so its outcome is unknown. Check the status before you try again.";
    default:
      return withoutFlags(failure.rawMessage);
  }
}

/** Returns the risk for which a call was refused, if `force` would accept it. */
export function riskOf(error: unknown): string | undefined {
  const reason = ConnectError.from(error).findDetails(ForcibleRiskSchema)[0]?.reason;
  return reason && withoutFlags(reason);
}

/** Returns the fields that a refusal names: a google.rpc.BadRequest among its details. */
export function fieldProblems(error: unknown): FieldProblem[] {
  const found = ConnectError.from(error).details.flatMap((detail) =>
    "type" in detail && detail.type === "google.rpc.BadRequest" ? readAll(detail.value, 1) : [],
  );
  return found.map((violation) => {
    const [field = "", text = ""] = [1, 2].map((number) => new TextDecoder().decode(readAll(violation, number)[0]));
    // The core writes "Resource/web: spec.parameters.ip".
    const [about = "", path = ""] = field.split(": ");
    return { about, path: plainPath(path), text: withoutFlags(text) };
  });
}

/** Reads the fields of one number that have a length: texts and messages. */
function readAll(message: Uint8Array, wanted: number): Uint8Array[] {
  const reader = new BinaryReader(message);
  const found: Uint8Array[] = [];
  while (reader.pos < reader.len) {
    const [number, type] = reader.tag();
    if (number === wanted && type === WireType.LengthDelimited) found.push(reader.bytes());
    else reader.skip(type, number);
  }
  return found;
}
