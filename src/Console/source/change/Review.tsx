import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { objects as service } from "../api/clients";
import { sentenceOf, wordsFor, type FieldProblem } from "../api/failures";
import { told } from "../components/question";
import { plain } from "../components/words";
import { Consequences } from "../plan/Consequences";
import { Changes, changesOf } from "./Changes";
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
  const { objects, problems, warnings, plan } = check;
  const changes = changesOf(objects);
  const rest = (all: readonly FieldProblem[]) =>
    all
      .filter((one) => !isShown(one))
      .map(sentenceOf)
      .map(plain);

  async function apply() {
    setBusy(true);
    try {
      await service.apply({ objects: [...objects] });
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
        <div class="actions">
          <button type="button" class="main" disabled={busy || changes.length === 0} onClick={apply}>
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
