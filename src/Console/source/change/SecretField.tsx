import { withField, type Fields } from "../manifest/tree";
import { CloseIcon } from "../components/icons";
import { Field, useControl, type Labelled } from "./Field";
import { typedValue } from "./secrets";

/** A password. One that is stored stays unless another is typed, or it is taken away. */
export function SecretField({
  value,
  onChange,
  ...labelled
}: Labelled & { value: Fields | undefined; onChange: (value: Fields | undefined) => void }) {
  const isStored = value?.secret !== undefined;
  const type = (text: string) => onChange(text || isStored ? withField(value ?? {}, typedValue, text || undefined) : undefined);
  return (
    <Field {...labelled}>
      <span class="joined">
        <input
          {...useControl(labelled.path)}
          type="password"
          autocomplete="new-password"
          value={`${value?.[typedValue] ?? ""}`}
          placeholder={isStored ? `unchanged: ${value.key} of the secret ${value.secret}` : undefined}
          onInput={(event) => type(event.currentTarget.value)}
        />
        {isStored && (
          <button type="button" class="icon" aria-label={`Remove ${labelled.label}`} onClick={() => onChange(undefined)}>
            <CloseIcon />
          </button>
        )}
      </span>
    </Field>
  );
}
