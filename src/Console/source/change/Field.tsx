import { createContext, type ComponentChildren } from "preact";
import { useContext } from "preact/hooks";
import type { FieldProblem } from "../api/failures";
import { TextInput } from "./TextInput";

/** What is wrong with the fields of a form, and what may not be meant, by their paths. */
export const Findings = createContext<{ problems: readonly FieldProblem[]; warnings: readonly FieldProblem[] }>({
  problems: [],
  warnings: [],
});

const at = (all: readonly FieldProblem[], path: string) => all.filter((one) => one.path === path).map(({ text }) => text);

/** Whether something was found at or below one of some paths. */
export function useHasFindings(paths: readonly string[]): boolean {
  const { problems, warnings } = useContext(Findings);
  return [...problems, ...warnings].some((one) => paths.some((path) => one.path.startsWith(path)));
}

/** Whether the page has a place for what is found at a path. */
export const hasPlace = (path: string) => document.getElementById(`${path}-help`) !== null;

/** Returns what ties a control to its label and its help. */
export const useControl = (path: string) => ({
  id: path,
  "aria-describedby": `${path}-help`,
  "aria-invalid": at(useContext(Findings).problems, path).length > 0,
});

/** What was found at a path, and what it means. */
export function Help({ path, children }: { path: string; children?: ComponentChildren }) {
  const { problems, warnings } = useContext(Findings);
  return (
    <div id={`${path}-help`} class="help">
      {at(problems, path).map((text) => (
        <p key={text} class="failure" role="alert">
          {text}
        </p>
      ))}
      {at(warnings, path).map((text) => (
        <p key={text} class="warnings">
          {text}
        </p>
      ))}
      {children && <p class="faint">{children}</p>}
    </div>
  );
}

export interface Labelled {
  path: string;
  label: string;
  help?: string;
  required?: boolean;
}

/** A control with its label and its help. */
export const Field = ({ path, label, help, required, children }: Labelled & { children: ComponentChildren }) => (
  <div class="field">
    <label for={path}>
      {label}
      {required && <span class="faint"> (needed)</span>}
    </label>
    {children}
    <Help path={path}>{help}</Help>
  </div>
);

export function TextField({
  value,
  onChange,
  placeholder,
  isLong,
  isSecret,
  suggestions,
  ...labelled
}: Labelled & {
  value: string;
  onChange: (value: string) => void;
  placeholder?: string;
  isLong?: boolean;
  isSecret?: boolean;
  suggestions?: readonly string[];
}) {
  const list = suggestions && `${labelled.path}-known`;
  return (
    <Field {...labelled}>
      <TextInput {...useControl(labelled.path)} {...{ value, placeholder, isLong, isSecret, list, onChange }} />
      {suggestions && (
        <datalist id={list}>
          {suggestions.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
      )}
    </Field>
  );
}

export type Options = readonly (readonly [value: string, label: string])[];

/** A value that is none of the options is offered too. */
export const ChoiceField = ({
  value,
  options,
  onChange,
  ...labelled
}: Labelled & { value: string; options: Options; onChange: (value: string) => void }) => (
  <Field {...labelled}>
    <select {...useControl(labelled.path)} value={value} onChange={(event) => onChange(event.currentTarget.value)}>
      {[...options, ...(options.some(([one]) => one === value) ? [] : [[value, value]])].map(([one, label]) => (
        <option key={one} value={one}>
          {label}
        </option>
      ))}
    </select>
  </Field>
);

export const CheckField = ({ value, onChange, ...labelled }: Labelled & { value: boolean; onChange: (value: boolean) => void }) => (
  <Field {...labelled}>
    <input {...useControl(labelled.path)} type="checkbox" checked={value} onChange={(event) => onChange(event.currentTarget.checked)} />
  </Field>
);
