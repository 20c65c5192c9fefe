import { useState } from "preact/hooks";
import { changed } from "../api/change";
import { declared, titleOf } from "../api/objects";
import { go, to } from "../app/route";
import { kindForms } from "../change/kinds";
import { Review } from "../change/Review";
import { readManifests, useCheck } from "../change/useCheck";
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
  const [before] = useState(() => declared.value!.get(`${kind}/${name}`));
  const [text, setText] = useState(() => (before ? writeManifests([writtenOf(before)]) : template));
  const check = useCheck(text === template ? "" : text, async (signal) => {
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
        <YamlEditor label={title} value={text} problems={check.problems} onChange={setText} />
        <div class="aside">
          <Review check={check} isShown={({ line }) => line !== undefined} label="Apply" back={to(...home)} done={() => go(...home)} />
        </div>
      </div>
    </div>
  );
}
