import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { objects as service } from "../api/clients";
import { sentenceOf, wordsFor, type FieldProblem } from "../api/failures";
import { told } from "../components/question";
import { Consequences } from "../plan/Consequences";
import { Changes, changesOf } from "./Changes";
import { CheckField } from "./Field";
import type { Check } from "./useCheck";

/** What is about to be declared: what is wrong with it, what the cluster would do, what differs, and the button that does it. */
export function Review({
  check,
  isShown,
  label,
  back,
  done,
  children,
}: {
  check: Check;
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
  const { objects, problems, warnings, risk, plan } = check;
  const changes = changesOf(objects);
  const rest = (all: readonly FieldProblem[]) => all.filter((one) => !isShown(one)).map(sentenceOf);

  async function apply() {
    setBusy(true);
    try {
      await service.apply({ objects: [...objects], force });
      told.value = { text: `Applied: ${changes.map(({ title }) => title).join(", ")}.`, failed: false };
      done();
    } catch (error) {
      told.value = { text: wordsFor(error), failed: true };
      setBusy(false);
    }
  }

  return (
    <section class="panel review" aria-label="Review">
      <div class="body">
        {rest(problems).map((one) => (
          <p key={one} class="failure" role="alert">
            {one}
          </p>
        ))}
        {problems.some(isShown) && <p class="faint">Correct the marked fields to continue.</p>}
        {objects.length > 0 && changes.length === 0 && <p>Nothing changes.</p>}
        {changes.length > 0 && <Consequences plan={plan} />}
        {rest(warnings).map((one) => (
          <p key={one} class="warnings">
            {one}
          </p>
        ))}
        <Changes changes={changes} />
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
          <a class="button" href={back}>
            Cancel
          </a>
        </div>
      </div>
    </section>
  );
}
