import { useState } from "preact/hooks";
import { allOf } from "../api/objects";
import type { Fields, Tree } from "../manifest/tree";
import { AddIcon, CloseIcon } from "../components/icons";
import { Help, type Labelled, hiddenInput, plainInput } from "./Field";

interface Row {
  /** Stays while the name is typed. */
  id: number;
  name: string;
  value: Tree;
}

let lastId = 0;

const rowsOf = (fields: Fields): Row[] => Object.entries(fields).map(([name, value]) => ({ id: ++lastId, name, value }));
const fieldsOf = (rows: readonly Row[]): Fields =>
  Object.fromEntries(rows.filter(({ name }) => name.trim()).map(({ name, value }) => [name.trim(), value]));

/** Names with values: texts, the values of a Secret, or references to those. */
export function MapField({
  path,
  label,
  help,
  value,
  of,
  onChange,
}: Labelled & {
  value: Fields;
  of: "texts" | "secrets" | "references";
  onChange: (value: Fields | undefined) => void;
}) {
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
        const isTwice = row.name !== "" && rows.findIndex(({ name }) => name === row.name) !== index;
        return (
          <div key={row.id} class="pair">
            <input
              aria-label={`Name ${index + 1}`}
              placeholder="name"
              value={row.name}
              aria-invalid={isTwice}
              autocomplete="off"
              spellcheck={false}
              onInput={(event) => set({ name: event.currentTarget.value })}
            />
            {of === "references" ? (
              <Reference label={`Value ${index + 1}`} value={row.value as Fields} onChange={(next) => set({ value: next })} />
            ) : (
              <input
                aria-label={`Value ${index + 1}`}
                {...(of === "secrets" ? hiddenInput : plainInput)}
                value={`${row.value}`}
                spellcheck={false}
                placeholder={of === "secrets" && stored.includes(row.name) ? "unchanged" : "value"}
                onInput={(event) => set({ value: event.currentTarget.value })}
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
            <Help path={`${path}.${row.name}`}>{isTwice && "This name appears twice. Only the last value is used."}</Help>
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

function Reference({ label, value, onChange }: { label: string; value: Fields; onChange: (value: Fields) => void }) {
  const all = allOf("secret").flatMap(({ name: secret, spec }) => Object.keys(spec.values).map((key) => ({ secret, key })));
  return (
    <select
      aria-label={label}
      value={all.findIndex(({ secret, key }) => secret === value.secret && key === value.key)}
      onChange={(event) => onChange(all[Number(event.currentTarget.value)] ?? {})}
    >
      <option value={-1}>Choose a secret …</option>
      {all.map(({ secret, key }, index) => (
        <option key={`${secret} ${key}`} value={index}>
          {key} of {secret}
        </option>
      ))}
    </select>
  );
}
