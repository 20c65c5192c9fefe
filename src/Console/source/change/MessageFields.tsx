// Forms made from the descriptors of the API. They hold what is typed as a manifest does; the core says what is wrong with it.
import { ScalarType, type DescField, type DescMessage } from "@bufbuild/protobuf";
import { FeatureSet_FieldPresence as Presence } from "@bufbuild/protobuf/wkt";
import { useState } from "preact/hooks";
import { SecretReferenceSchema, SecretSpecSchema } from "../../generated/microkernel/v1/secret_pb.js";
import { declared } from "../api/objects";
import { isRequired, messageOf, referenceOf } from "../manifest/forms";
import { helpOnField, helpOnValue, wordsOf } from "../manifest/help";
import { enumText, isScore } from "../manifest/scalars";
import { fieldsIn, withField, type Fields, type Tree } from "../manifest/tree";
import { AddIcon, CloseIcon, DownIcon, UpIcon } from "../components/icons";
import { Fold } from "../components/Page";
import { capital, naturally } from "../components/words";
import { CheckField, ChoiceField, Help, TextField, useHasFindings, type Labelled } from "./Field";
import { entryOf, fieldsInOrder, isFirst, labelOf } from "./layouts";
import { MapField } from "./MapField";
import { ScoreField } from "./ScoreField";
import { SecretField } from "./SecretField";

type OnChange = (value: Tree | undefined) => void;

/** The fields of a message: first the usual ones and those that are set, then the rest behind a line that unfolds. */
export function MessageFields({
  type,
  path,
  value,
  onChange,
  without = [],
}: {
  type: DescMessage;
  path: string;
  value: Fields;
  onChange: (value: Fields) => void;
  /** Those that the form has elsewhere. */
  without?: readonly string[];
}) {
  const [set] = useState(() => Object.keys(value));
  const all = fieldsInOrder(type).filter(({ jsonName }) => !without.includes(jsonName));
  const rest = all.filter((field) => !isFirst(type, field) && !set.includes(field.jsonName));
  const hasFindings = useHasFindings(rest.map(({ jsonName }) => `${path}.${jsonName}`));
  const change = (field: DescField, next: Tree | undefined) => {
    const rivals = next === undefined ? [] : (field.oneof?.fields.filter((one) => one !== field) ?? []);
    onChange(
      withField(
        rivals.reduce((fields, { jsonName }) => withField(fields, jsonName, undefined), value),
        field.jsonName,
        next,
      ),
    );
  };
  const show = (field: DescField) => (
    <AnyField
      key={field.name}
      field={field}
      path={`${path}.${field.jsonName}`}
      value={value[field.jsonName]}
      onChange={(next) => change(field, next)}
    />
  );
  return (
    <>
      {all.filter((field) => !rest.includes(field)).map(show)}
      {rest.length > 0 && (
        <Fold look="more" summary="More settings" opens={hasFindings}>
          {rest.map(show)}
        </Fold>
      )}
    </>
  );
}

function AnyField({ field, path, value, onChange }: { field: DescField; path: string; value: Tree | undefined; onChange: OnChange }) {
  const labelled = { path, label: labelOf(field), help: helpOnField(field), required: isRequired(field) };
  const type = messageOf(field);
  if (field.fieldKind === "list")
    return <ListField {...labelled} field={field} items={(value ?? []) as readonly Tree[]} onChange={onChange} />;
  if (field.fieldKind === "map") {
    return (
      <MapField
        {...labelled}
        value={fieldsIn(value)}
        onChange={onChange}
        of={type ? "references" : field.parent === SecretSpecSchema ? "secrets" : "texts"}
      />
    );
  }
  if (type === SecretReferenceSchema) return <SecretField {...labelled} value={value as Fields | undefined} onChange={onChange} />;
  if (!type) return <ValueField {...labelled} field={field} value={value} onChange={onChange} />;
  return (
    <>
      {!labelled.required && (
        <CheckField {...labelled} value={value !== undefined} onChange={(isSet) => onChange(isSet ? {} : undefined)} />
      )}
      {(labelled.required || value !== undefined) && (
        <fieldset class="nested" aria-label={labelled.label}>
          <MessageFields type={type} path={path} value={fieldsIn(value)} onChange={onChange} />
        </fieldset>
      )}
    </>
  );
}

/** Returns what a field may name; where a resource is named, a group may be, but not in a group. */
const namesFor = (field: DescField) =>
  [...(declared.value?.keys() ?? [])]
    .map((title) => title.split("/") as [string, string])
    .filter(
      ([kind]) => kind === referenceOf(field) || (kind === "Group" && referenceOf(field) === "Resource" && field.jsonName !== "members"),
    )
    .map(([, name]) => name)
    .sort(naturally);

function ValueField({ field, value, onChange, ...labelled }: Labelled & { field: DescField; value: Tree | undefined; onChange: OnChange }) {
  const text = { value: `${value ?? ""}`, onChange: (next: string) => onChange(next === "" ? undefined : next) };
  const none = ["", labelled.required || referenceOf(field) ? "Choose …" : "Default"] as const;
  if (field.enum) {
    const values = field.enum.values.filter(({ number }) => number !== 0).map((one) => ({ one, name: enumText(field.enum!, one.number) }));
    const chosen = values.find(({ name }) => name === value);
    return (
      <ChoiceField
        {...labelled}
        {...text}
        help={chosen ? helpOnValue(chosen.one) : labelled.help}
        options={[none, ...values.map(({ name }) => [name, wordsOf(name)] as const)]}
      />
    );
  }
  if (field.scalar === ScalarType.BOOL) {
    return field.presence === Presence.IMPLICIT ? (
      <CheckField {...labelled} value={value === true} onChange={(isOn) => onChange(isOn || undefined)} />
    ) : (
      <ChoiceField
        {...labelled}
        value={text.value}
        options={[none, ["true", "Yes"], ["false", "No"]]}
        onChange={(next) => onChange(next ? next === "true" : undefined)}
      />
    );
  }
  if (referenceOf(field))
    return <ChoiceField {...labelled} {...text} options={[none, ...namesFor(field).map((name) => [name, name] as const)]} />;
  if (isScore(field) && field.jsonName === "score") return <ScoreField {...labelled} {...text} />;
  if (field.jsonName === "ca" || field.jsonName === "text") return <TextField {...labelled} {...text} isLong />;
  return <TextField {...labelled} {...text} placeholder={field.message?.name === "Duration" ? "as 30s or 2m" : undefined} />;
}

/** Entries that can be added, taken away and put into another order. */
function ListField({
  field,
  items,
  onChange,
  path,
  label,
  help,
}: Labelled & { field: DescField; items: readonly Tree[]; onChange: OnChange }) {
  const type = messageOf(field);
  const entry = entryOf(field);
  const swap = (index: number) => onChange(items.with(index, items[index + 1]!).with(index + 1, items[index]!));
  const remove = (index: number) => onChange(items.length > 1 ? items.toSpliced(index, 1) : undefined);
  return (
    <fieldset class="entries">
      <legend>{label}</legend>
      {items
        .map((item, index) => ({ item, index, own: `${path}[${index}]`, name: `${entry} ${index + 1}` }))
        .map(({ item, index, own, name }) => (
          <div key={own} class="entry">
            {type ? (
              <fieldset class="nested" aria-label={capital(name)}>
                <MessageFields type={type} path={own} value={fieldsIn(item)} onChange={(next) => onChange(items.with(index, next))} />
              </fieldset>
            ) : (
              <ValueField
                field={field}
                path={own}
                label={capital(name)}
                value={item}
                onChange={(next) => onChange(items.with(index, next ?? ""))}
              />
            )}
            <div>
              <button type="button" class="icon" aria-label={`Move ${name} up`} disabled={index === 0} onClick={() => swap(index - 1)}>
                <UpIcon />
              </button>
              <button
                type="button"
                class="icon"
                aria-label={`Move ${name} down`}
                disabled={index === items.length - 1}
                onClick={() => swap(index)}
              >
                <DownIcon />
              </button>
              <button type="button" class="icon" aria-label={`Remove ${name}`} onClick={() => remove(index)}>
                <CloseIcon />
              </button>
            </div>
          </div>
        ))}
      <div class="adding">
        <button type="button" onClick={() => onChange([...items, type ? {} : ""])}>
          <AddIcon />
          Add {entry}
        </button>
        <Help path={path}>{help}</Help>
      </div>
    </fieldset>
  );
}
