// The fields of a dialog.
import { CheckField, ChoiceField, TextField, type Options } from "../change/Field";

export interface Input {
  name: string;
  label: string;
  help?: string;
  placeholder?: string;
  required?: boolean;
  /** Default: the first option, or else nothing. */
  initial?: string;
  options?: Options;
  /** A checkbox, whose value is "yes" or empty. */
  isCheck?: boolean;
}

/** By the name of each input. */
export type Values = Readonly<Record<string, string>>;

export const initialValues = (inputs: readonly Input[]): Values =>
  Object.fromEntries(inputs.map(({ name, initial, options }) => [name, initial ?? options?.[0]?.[0] ?? ""]));

export const areFilled = (inputs: readonly Input[], values: Values): boolean =>
  inputs.every(({ name, required }) => !required || values[name]?.trim());

export const Inputs = ({ inputs, values, onChange }: { inputs: readonly Input[]; values: Values; onChange: (values: Values) => void }) => (
  <>
    {inputs.map(({ name, label, help, required, placeholder, options, isCheck }) => {
      const labelled = { path: `input.${name}`, label, help, required };
      const value = values[name] ?? "";
      const set = (next: string): void => onChange({ ...values, [name]: next });
      if (isCheck) return <CheckField key={name} {...labelled} value={value !== ""} onChange={(isOn) => set(isOn ? "yes" : "")} />;
      if (options) return <ChoiceField key={name} {...labelled} value={value} options={options} onChange={set} />;
      return <TextField key={name} {...labelled} value={value} placeholder={placeholder} onChange={set} />;
    })}
  </>
);
