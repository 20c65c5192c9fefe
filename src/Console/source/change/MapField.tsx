import { useState } from "preact/hooks";
import type { Fields, Tree } from "../manifest/tree";
import { AddIcon, CloseIcon } from "../components/icons";
import { Help, type Labelled } from "./Field";
import { SecretChoice } from "./SecretChoice";
import { TextInput } from "./TextInput";

interface Row {
  /** Stays while the name is typed. */
  id: number;
  name: string;
  value: Tree;
}

let lastId = 0;

const rowsOf = (fields: Fields): Row[] => Object.entries(fields).map(([name, value]) => ({ id: ++lastId, name, value }));

/** Says why a row is not used; empty if it is. */
function flawOf(row: Row, rows: readonly Row[], taken: readonly string[]): string {
  const name = row.name.trim();
  if (!name) return typeof row.value === "string" && row.value ? "This value is not used until it has a name." : "";
  if (taken.includes(name)) return "This name has a field of its own above. Only the value there is used.";
  return rows.find((one) => one.name.trim() === name) === row ? "" : "This name appears twice. Only the last value is used.";
}

/** Names with values: texts, the values of a Secret, or references to those. */
export function MapField({
  path,
  label,
  help,
  value,
  of,
  taken = [],
  onChange,
}: Labelled & {
  value: Fields;
  of: "texts" | "secrets" | "references";
  /** Names that are set elsewhere in the form. */
  taken?: readonly string[];
  onChange: (value: Fields | undefined) => void;
}) {
  const fieldsOf = (all: readonly Row[]): Fields =>
    Object.fromEntries(all.map((row) => [row.name.trim(), row.value] as const).filter(([name]) => name && !taken.includes(name)));
  const [stored] = useState(() => Object.keys(value));
  const [own, setOwn] = useState(() => rowsOf(value));
  // The YAML beside the form may have changed them.
  const rows = JSON.stringify(fieldsOf(own)) === JSON.stringify(value) ? own : rowsOf(value);
  const change = (next: Row[]) => {
    setOwn(next);
    onChange(Object.keys(fieldsOf(next)).length > 0 ? fieldsOf(next) : undefined);
  };
  return (
    <fieldset class="entries">
      <legend>{label}</legend>
      {rows.map((row, index) => {
        const set = (part: Partial<Row>) => change(rows.with(index, { ...row, ...part }));
        const flaw = flawOf(row, rows, taken);
        return (
          <div key={row.id} class="pair">
            <input
              aria-label={`Name ${index + 1}`}
              placeholder="name"
              value={row.name}
              aria-invalid={flaw !== ""}
              autocomplete="off"
              spellcheck={false}
              onInput={(event) => set({ name: event.currentTarget.value })}
            />
            {of === "references" ? (
              <SecretChoice label={`Value ${index + 1}`} value={row.value as Fields} onChange={(next) => set({ value: next })} />
            ) : (
              <TextInput
                aria-label={`Value ${index + 1}`}
                isSecret={of === "secrets"}
                value={`${row.value}`}
                placeholder={of === "secrets" && stored.includes(row.name) ? "unchanged" : "value"}
                onChange={(next) => set({ value: next })}
              />
            )}
            <button
              type="button"
              class="icon"
              aria-label={`Remove ${row.name || "entry"}`}
              onClick={() => change(rows.toSpliced(index, 1))}
            >
              <CloseIcon />
            </button>
            <Help path={`${path}.${row.name}`}>{flaw}</Help>
          </div>
        );
      })}
      <div class="adding">
        <button
          type="button"
          aria-label={`Add to ${label.toLowerCase()}`}
          onClick={() => setOwn([...rows, { id: ++lastId, name: "", value: of === "references" ? {} : "" }])}
        >
          <AddIcon />
          Add
        </button>
        <Help path={path}>{help}</Help>
      </div>
    </fieldset>
  );
}
