import { useMemo, useRef, useState } from "preact/hooks";
import type { FieldWarning } from "../../generated/microkernel/v1/object_service_pb.js";
import type { GetPlanResponse } from "../../generated/microkernel/v1/operation_pb.js";
import { objects as service, operations } from "../api/clients";
import { pause } from "../api/connection";
import { fieldProblems, isConflict, plainPath, riskOf, sentenceOf, withoutFlags, wordsFor, type FieldProblem } from "../api/failures";
import { declared, titleOf, type Declared } from "../api/objects";
import { useAnswer, type Answer } from "../api/useAnswer";
import { addressProblems } from "./addresses";
import { unseenLosses, withRevision, type Known } from "./revisions";

/** A pause in typing. */
const pauseMs = 300;

/** What somebody is about to declare. */
export interface Draft {
  objects: readonly Declared[];
  /** What is wrong before the cluster is asked. */
  problems?: readonly FieldProblem[];
  /** Returns where a field of an object stands, if it was written as text. */
  lineOf?: (about: string, path: string) => number | undefined;
}

export interface Check {
  /** What the cluster would take; empty while that is not known, and where it would not. */
  objects: readonly Declared[];
  /** What was sent, if the cluster has refused it only because somebody else has changed one of them. */
  overtaken?: readonly Declared[];
  problems: readonly FieldProblem[];
  /** What is taken, and may not be meant. */
  warnings: readonly FieldProblem[];
  /** Why the cluster takes it only by force. */
  risk?: string;
  /** What would follow. */
  plan: Answer<GetPlanResponse>;
  /** Of the dry run, for the call that applies the objects. */
  previewDigest?: string;
  /** Checks the same draft again. */
  again?: () => void;
}

const open: Check = { objects: [], problems: [], warnings: [], plan: {} };

/** Has the core read manifests, in YAML or JSON. */
export async function readManifests(text: string, signal?: AbortSignal): Promise<Draft> {
  const { objects: written, mistakes } = await service.readManifests({ text }, signal && { signal });
  return {
    objects: written.map(({ object }) => object!),
    problems: mistakes.map(({ line, path, message }) => ({ about: "", path: plainPath(path), text: message, line: line || 1 })),
    lineOf: (about, path) => {
      const one = written.find(({ object }) => titleOf(object!) === about);
      const lines = new Map(Object.entries(one?.fieldLines ?? {}).map(([field, line]) => [plainPath(field), line]));
      for (let rest = path; rest; rest = rest.replace(/(^|[.[])[^.[]*$/, "")) if (lines.has(rest)) return lines.get(rest);
      return one?.line;
    },
  };
}

const problemOf = ({ about, path, message }: FieldWarning): FieldProblem => ({
  about: about ? `${about.kind}/${about.name}` : "",
  path: plainPath(path),
  text: withoutFlags(message),
});

/** A dry run that is refused for a risk is repeated with force, to learn whether anything else is in the way. */
async function dryRun(
  objects: readonly Declared[],
  call?: { signal: AbortSignal },
): Promise<Pick<Check, "warnings" | "risk" | "previewDigest">> {
  async function ask(force: boolean): Promise<Pick<Check, "warnings" | "previewDigest">> {
    const { fieldWarnings, previewDigest } = await service.apply({ objects: [...objects], dryRun: true, force }, call);
    return { warnings: fieldWarnings.map(problemOf), previewDigest };
  }

  try {
    return await ask(false);
  } catch (error) {
    const risk = riskOf(error);
    if (!risk) throw error;
    return { ...(await ask(true)), risk };
  }
}

/** Returns the warnings about the configuration as it is, which come with every answer: here with that for an object which stays. */
async function readOldWarnings(): Promise<ReadonlySet<string>> {
  const some = [...(declared.value?.values() ?? [])].slice(0, 1);
  try {
    return new Set(some.length === 0 ? [] : (await dryRun(some)).warnings.map(sentenceOf));
  } catch {
    return new Set();
  }
}

async function check(
  { objects, problems = [], lineOf }: Draft,
  old: Promise<ReadonlySet<string>>,
  call: { signal: AbortSignal },
): Promise<Check> {
  const refused = (all: readonly FieldProblem[]): Check => ({
    ...open,
    problems: all.map((one) => ({ line: lineOf?.(one.about, one.path), ...one })),
  });
  const early = [...problems, ...addressProblems(objects)];
  if (early.length > 0 || objects.length === 0) return refused(early);
  try {
    const [answer, known] = await Promise.all([dryRun(objects, call), old]);
    const own = new Set(objects.map(titleOf));
    const plan = await operations.getPlan({ objects: [...objects], assess: true, force: true }, call).then(
      (value) => ({ value }),
      (error) => ({ failure: wordsFor(error) }),
    );
    return {
      ...answer,
      objects,
      problems: [],
      warnings: answer.warnings.filter((one) => !known.has(sentenceOf(one)) || own.has(one.about)),
      plan,
    };
  } catch (error) {
    if (isConflict(error)) return { ...refused([{ about: "", path: "", text: wordsFor(error) }]), overtaken: objects };
    if (fieldProblems(error).length === 0) throw error;
    return refused(fieldProblems(error));
  }
}

/**
 * Has the cluster and the agents look at a draft whenever it has changed; nothing is declared.
 * @param key Differs when the draft does; empty: nothing is asked.
 * @param known The objects that the draft is based on.
 */
export function useCheck(key: string, known: Known, draft: (signal: AbortSignal) => Draft | Promise<Draft>): Check {
  const [old] = useState(readOldWarnings);
  const merges = useRef(0);
  const basis = useMemo(() => merges.current++, [known]);
  const [round, setRound] = useState(0);
  const last = useRef(open);
  const { value, failure } = useAnswer(key && `${basis} ${round} ${key}`, async (call) => {
    await pause(pauseMs);
    call.signal.throwIfAborted();
    const { objects, problems = [], lineOf } = await draft(call.signal);
    const losses = problems.length > 0 ? [] : objects.flatMap((one) => unseenLosses(one, known));
    const based = { objects: objects.map((one) => withRevision(one, known)), problems: [...problems, ...losses], lineOf };
    return { ...(await check(based, old, call)), again: () => setRound(round + 1) };
  });
  // Problems stay while the next answer is awaited, so that the form does not jump.
  last.current =
    value ??
    (failure
      ? { ...open, problems: [{ about: "", path: "", text: failure }] }
      : key
        ? { ...open, problems: last.current.problems, warnings: last.current.warnings }
        : open);
  return last.current;
}
