import { declared } from "../api/objects";
import { differencesOf } from "../manifest/differences";
import { DifferenceTable } from "./Changes";
import type { Known } from "./revisions";

/** What somebody else has done to objects since a draft was begun, and the button that puts both changes together. */
export function Conflicts({ titles, known, merge }: { titles: readonly string[]; known: Known; merge: (now: Known) => void }) {
  const now = declared.value!;
  return (
    <section class="banner uneasy changes" aria-label="Conflict">
      {titles.map((title) => {
        const [before, after] = [known.get(title), now.get(title)];
        const caption = `Somebody else has ${!after ? "deleted" : before ? "changed" : "created"} ${title}`;
        const fields = after ? differencesOf(before, after).filter(({ path }) => path !== "kind" && path !== "metadata.name") : [];
        return fields.length === 0 ? (
          <p key={title}>
            <strong>{caption}</strong>
          </p>
        ) : (
          <DifferenceTable key={title} caption={caption} headings={["Before", "Now"]} fields={fields} />
        );
      })}
      <p>Merging keeps both changes. Where both of you have changed a field or a list, it keeps yours. You then review the result.</p>
      <button type="button" onClick={() => merge(now)}>
        Merge with my changes
      </button>
    </section>
  );
}
