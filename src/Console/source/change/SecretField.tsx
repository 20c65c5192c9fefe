import { allOf } from "../api/objects";
import { to } from "../app/route";
import { withField, type Fields } from "../manifest/tree";
import { CloseIcon } from "../components/icons";
import { Field, useControl, type Labelled } from "./Field";
import { SecretChoice } from "./SecretChoice";
import { typedValue, usersOf, type Reference } from "./secrets";
import { TextInput } from "./TextInput";

/** A password. One that is stored stays unless another is typed or chosen, or it is taken away. */
export function SecretField({
  value,
  onChange,
  ...labelled
}: Labelled & { value: Fields | undefined; onChange: (value: Fields | undefined) => void }) {
  const isStored = value?.secret !== undefined;
  const users = isStored && typedValue in value ? usersOf(value as Reference) : [];
  const type = (text: string) => onChange(text || isStored ? withField(value ?? {}, typedValue, text || undefined) : undefined);
  return (
    <Field {...labelled}>
      <div class="joined">
        <TextInput
          {...useControl(labelled.path)}
          isSecret
          value={`${value?.[typedValue] ?? ""}`}
          placeholder={isStored ? "type to replace it" : undefined}
          onChange={type}
        />
        {allOf("secret").length > 0 && (
          <SecretChoice
            label={`Secret for ${labelled.label}`}
            prompt="or a secret …"
            value={value && !(typedValue in value) ? value : {}}
            onChange={(chosen) => onChange(chosen.secret ? chosen : undefined)}
          />
        )}
        {isStored && (
          <button type="button" class="icon" aria-label={`Remove ${labelled.label}`} onClick={() => onChange(undefined)}>
            <CloseIcon />
          </button>
        )}
      </div>
      {users.length > 1 && (
        <div class="help">
          <p class="warnings">
            {users.join(", ")} share the stored value, and this changes it only here. To change it for all,{" "}
            <a href={to("edit", "Secret", `${value!.secret}`)}>edit the secret {value!.secret as string}</a>.
          </p>
        </div>
      )}
    </Field>
  );
}
