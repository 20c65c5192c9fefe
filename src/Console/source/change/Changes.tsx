import { declared, nameOf, titleOf, type Declared } from "../api/objects";
import { differencesOf, type Difference } from "../manifest/differences";
import { byLines } from "../manifest/lines";
import { usersOf } from "./secrets";

/** What objects would change, field by field. */
export function changesOf(objects: readonly Declared[]) {
  return objects
    .map((object) => {
      const title = titleOf(object);
      const before = declared.value?.get(title);
      const fields = differencesOf(before, object);
      const keys = object.spec.case === "secret" && before ? fields.flatMap(({ path }) => /^spec\.values\.(.*)/.exec(path)?.[1] ?? []) : [];
      return { title, isNew: !before, fields, users: [...new Set(keys.flatMap((key) => usersOf({ secret: nameOf(object), key })))] };
    })
    .filter(({ fields }) => fields.length > 0);
}

/** The difference between what is declared and what is about to be. */
export function Changes({ changes }: { changes: ReturnType<typeof changesOf> }) {
  if (changes.length === 0) return null;
  return (
    <section aria-labelledby="changes" class="changes">
      <h3 id="changes">What changes</h3>
      {changes.map(({ title, isNew, fields, users }) =>
        isNew ? (
          <details key={title}>
            <summary>{title} is new</summary>
            <dl>
              {fields.map(({ path, after }) => (
                <div key={path}>
                  <dt>{path}</dt>
                  <dd>{after}</dd>
                </div>
              ))}
            </dl>
          </details>
        ) : (
          <DifferenceTable
            key={title}
            caption={users.length > 0 ? `${title}, which changes ${users.join(", ")}` : title}
            headings={["Now", "Then"]}
            fields={fields}
          />
        ),
      )}
    </section>
  );
}

/** Lets a path break after its dots, and so not inside a word. */
const breakable = (path: string) => path.split(/(?<=\.)/).flatMap((part) => [part, <wbr key={part} />]);

export const DifferenceTable = ({
  caption,
  headings,
  fields,
}: {
  caption: string;
  headings: readonly [before: string, after: string];
  fields: readonly Difference[];
}) => (
  <table class="even">
    <caption>{caption}</caption>
    <thead>
      <tr>
        {["Field", ...headings].map((heading) => (
          <th key={heading} scope="col">
            {heading}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {fields.map(byLines).map(({ path, before, after }) => (
        <tr key={path}>
          <th scope="row">{breakable(path)}</th>
          <td>
            <del>{before ?? "default"}</del>
          </td>
          <td>
            <ins>{after ?? "default"}</ins>
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);
