import { allOf } from "../api/objects";
import type { Fields } from "../manifest/tree";

interface Props {
  label: string;
  value: Fields;
  /** Gets no fields when none is chosen. */
  onChange: (value: Fields) => void;
  /** What stands there while none is chosen. */
  prompt?: string;
}

/** Chooses one of the values that the cluster's secrets hold. */
export function SecretChoice({ label, value, onChange, prompt = "Choose a secret …" }: Props) {
  const all = allOf("secret").flatMap(({ name: secret, spec }) => Object.keys(spec.values).map((key) => ({ secret, key })));
  return (
    <select
      aria-label={label}
      value={all.findIndex(({ secret, key }) => secret === value.secret && key === value.key)}
      onChange={(event) => onChange(all[Number(event.currentTarget.value)] ?? {})}
    >
      <option value={-1}>{prompt}</option>
      {all.map(({ secret, key }, index) => (
        <option key={`${secret} ${key}`} value={index}>
          {key} of {secret}
        </option>
      ))}
    </select>
  );
}
