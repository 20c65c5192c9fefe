import { changed } from "../api/change";
import { declared, titleOf, type Declared } from "../api/objects";
import { go, to } from "../app/route";
import { kindForms } from "../change/kinds";
import { Review } from "../change/Review";
import type { Known } from "../change/revisions";
import { readManifests, useCheck } from "../change/useCheck";
import { useDraft } from "../change/useDraft";
import { merged } from "../manifest/merge";
import { writtenOf } from "../manifest/tree";
import { writeManifests } from "../manifest/write";
import { PageHeading, Reading } from "../components/Page";
import { naturally } from "../components/words";
import { YamlEditor } from "./YamlEditor";

const template = "kind: Resource\nmetadata:\n  name: \nspec:\n  agent: \n  parameters:\n    \n";

/** Declares objects of any kind as YAML: the one that the address names, or new ones. */
export const YamlPage = ({ kind, name }: { kind: string; name: string }) =>
  declared.value ? <Page kind={kind} name={name} /> : <Reading />;

function Page({ kind, name }: { kind: string; name: string }) {
  const draft = useDraft(() => {
    const stored = declared.value!.get(`${kind}/${name}`);
    return { text: stored ? writeManifests([writtenOf(stored)]) : template };
  });
  const { text, known } = draft.value;
  const before = known.get(`${kind}/${name}`);
  const check = useCheck(text === template ? "" : text, known, async (signal) => {
    const read = await readManifests(text, signal);
    // The revision has a change of somebody else noticed.
    const objects = read.objects.map((one) =>
      before && titleOf(one) === titleOf(before)
        ? changed(one, ({ metadata }) => void (metadata!.revision = before.metadata!.revision))
        : one,
    );
    return { ...read, objects };
  });
  const title = before ? `${kind} ${name}` : "New objects";
  const home = (before && kindForms.get(kind)?.home(name)) ?? [];

  function merge(now: Known, mine: readonly Declared[]): void {
    const manifests = mine.map((one) => merged(writtenOf(one), known.get(titleOf(one)), now.get(titleOf(one))));
    draft.update({ text: writeManifests(manifests), known: now });
  }

  return (
    <div class="form wide">
      <div class="heading">
        <PageHeading title={title}>
          Separate objects with <code>---</code>. Omitted fields have their default values.
        </PageHeading>
        <select
          aria-label="Open"
          value={before ? `${kind}/${name}` : ""}
          onChange={(event) => go("yaml", ...event.currentTarget.value.split("/"))}
        >
          <option value="">New objects</option>
          {[...declared.value!.keys()].sort(naturally).map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </div>
      <div class="halves">
        <YamlEditor label={title} value={text} problems={check.problems} onChange={(next) => draft.update({ text: next })} />
        <div class="aside">
          <Review
            check={check}
            draft={draft}
            merge={merge}
            isShown={({ line }) => line !== undefined}
            label="Apply"
            back={to(...home)}
            done={() => go(...home)}
          />
        </div>
      </div>
    </div>
  );
}
