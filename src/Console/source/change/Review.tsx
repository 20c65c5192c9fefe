import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { objects as service } from "../api/clients";
import { isPreviewOutdated, sentenceOf, wordsFor, type FieldProblem } from "../api/failures";
import { titleOf, type Declared } from "../api/objects";
import { told } from "../components/question";
import { Consequences } from "../plan/Consequences";
import { Changes, changesOf } from "./Changes";
import { Conflicts } from "./Conflicts";
import { CheckField } from "./Field";
import { isOutdated, type Known } from "./revisions";
import type { Check } from "./useCheck";
import type { KeptDraft } from "./useDraft";

/** What is about to be declared: what is wrong with it, what the cluster would do, what differs, and the button that does it. */
export function Review({
  check,
  draft,
  merge,
  isShown,
  label,
  back,
  done,
  children,
}: {
  check: Check;
  draft: KeptDraft;
  /** Bases the draft, which has the objects `mine`, on the objects as they are now. */
  merge: (now: Known, mine: readonly Declared[]) => void;
  /** Whether a problem or warning stands at its field or line. */
  isShown: (problem: FieldProblem) => boolean;
  label: string;
  /** Where Cancel leads. */
  back: string;
  done: () => void;
  children?: ComponentChildren;
}) {
  const [busy, setBusy] = useState(false);
  // Consent holds for one draft only.
  const [accepted, setAccepted] = useState<Check>();
  const force = accepted === check;
  const { objects, problems, warnings, risk, plan, previewDigest } = check;
  const changes = changesOf(objects);
  const mine = check.overtaken ?? objects;
  // While it is applied, the change that arrives is this one.
  const conflicts = busy ? [] : mine.filter(isOutdated).map(titleOf);
  const hasConflicts = conflicts.length > 0;
  const rest = (all: readonly FieldProblem[]) => all.filter((one) => !isShown(one)).map(sentenceOf);

  async function apply() {
    setBusy(true);
    try {
      await service.apply({ objects: [...objects], force, previewDigest });
      told.value = { text: `Applied: ${changes.map(({ title }) => title).join(", ")}.`, failed: false };
      draft.forget();
      done();
    } catch (error) {
      told.value = { text: wordsFor(error), failed: true };
      if (isPreviewOutdated(error)) check.again?.();
      setBusy(false);
    }
  }

  return (
    <section class="panel review" aria-label="Review">
      <div class="body">
        {draft.isRestored && (
          <p class="banner">
            This is what you entered earlier and did not apply.{" "}
            <button type="button" class="plain" onClick={draft.discard}>
              Discard it
            </button>
          </p>
        )}
        {hasConflicts && <Conflicts titles={conflicts} known={draft.value.known} merge={(now) => merge(now, mine)} />}
        {rest(hasConflicts ? [] : problems).map((one) => (
          <p key={one} class="failure" role="alert">
            {one}
          </p>
        ))}
        {problems.some(isShown) && <p class="faint">Correct the marked fields to continue.</p>}
        {objects.length > 0 && changes.length === 0 && <p>Nothing changes.</p>}
        {changes.length > 0 && !hasConflicts && <Consequences plan={plan} />}
        {rest(warnings).map((one) => (
          <p key={one} class="warnings">
            {one}
          </p>
        ))}
        {!hasConflicts && <Changes changes={changes} />}
        {children}
        {risk && (
          <>
            <p class="banner bad" role="alert">
              The cluster advises against it: {risk}.
            </p>
            <CheckField
              path="force"
              label="Force this change"
              help="This also overrides the cluster's checks for other risks."
              value={force}
              onChange={(isOn) => setAccepted(isOn ? check : undefined)}
            />
          </>
        )}
        <div class="actions">
          <button
            type="button"
            class={risk ? "danger" : "main"}
            disabled={busy || changes.length === 0 || (Boolean(risk) && !force)}
            onClick={apply}
          >
            {label}
          </button>
          <a class="button" href={back} onClick={draft.forget}>
            Cancel
          </a>
        </div>
      </div>
    </section>
  );
}
