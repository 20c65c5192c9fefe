import { useEffect } from "preact/hooks";
import { pause } from "../api/connection";
import { kindOf, nameOf } from "../api/objects";
import { useAnswer } from "../api/useAnswer";
import { readManifests } from "../change/useCheck";
import { writtenOf, type Fields } from "../manifest/tree";
import { writeManifests } from "../manifest/write";
import { YamlEditor } from "./YamlEditor";

/** A pause in typing. */
const pauseMs = 300;

/** What somebody has typed. It stays as long as the form, as YAML, is what it was then or what was made of it. */
export interface TypedYaml {
  text: string;
  form: string;
}

/** The object of a form as YAML: each follows the other. */
export function YamlBeside({
  manifest,
  fixedName,
  typed,
  onTyped,
  onChange,
  onUnread,
}: {
  manifest: Fields;
  /** The name that it keeps; empty for a new one. */
  fixedName: string;
  typed: TypedYaml | undefined;
  onTyped: (typed: TypedYaml) => void;
  onChange: (manifest: Fields) => void;
  /** Says whether the text has something that the form has not: it is being read, or has a mistake. */
  onUnread: (isUnread: boolean) => void;
}) {
  const ofForm = writeManifests([manifest]);
  const text = typed?.form === ofForm ? typed.text : undefined;
  const read = useAnswer(text === undefined ? "" : `text ${text}`, async ({ signal }) => {
    await pause(pauseMs);
    const {
      objects: [object, other],
      problems = [],
    } = await readManifests(text!, signal);
    if (problems.length > 0) return problems;
    if (!object || other || kindOf(object) !== manifest.kind) return [mistake(`One ${manifest.kind} is needed here.`)];
    if (fixedName && nameOf(object) !== fixedName) return [mistake(`The name stays ${fixedName}.`)];
    signal.throwIfAborted();
    onTyped({ text: text!, form: writeManifests([writtenOf(object)]) });
    onChange(writtenOf(object));
    return [];
  });
  const isUnread = text !== undefined && read.value?.length !== 0;
  useEffect(() => onUnread(isUnread), [isUnread]);
  return (
    <YamlEditor
      label="The object as YAML"
      value={text ?? ofForm}
      problems={read.failure ? [mistake(read.failure)] : (read.value ?? [])}
      onChange={(next) => onTyped({ text: next, form: ofForm })}
    />
  );
}

const mistake = (text: string) => ({ about: "", path: "", text, line: 1 });
