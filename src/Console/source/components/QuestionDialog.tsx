import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { operations } from "../api/clients";
import { riskOf, wordsFor } from "../api/failures";
import { useAnswer } from "../api/useAnswer";
import { CheckField } from "../change/Field";
import { Consequences } from "../plan/Consequences";
import { Fold } from "./Page";
import { asked, told, type Action } from "./question";
import { count } from "./words";

const namedMax = 8;

/** Asks what `asked` holds. */
export const QuestionDialog = () => (asked.value ? <Dialog key={asked.value.question!.title} action={asked.value} /> : null);

function Dialog({ action }: { action: Action }) {
  const {
    title,
    text,
    dangers = [],
    stops = [],
    choice,
    entry,
    suppose,
    summarize,
    overrule,
    isRefused,
    typed: wanted = "",
  } = action.question!;
  const dialog = useRef<HTMLDialogElement>(null);
  const [answer, setAnswer] = useState(choice?.options[0]?.value ?? "");
  const [typed, setTyped] = useState("");
  const [doing, setDoing] = useState(false);
  const [failure, setFailure] = useState("");
  const [isForcible, setForcible] = useState(false);
  const [force, setForce] = useState(false);
  const plan = useAnswer(suppose ? `plan ${answer}` : "", (call) => operations.getPlan({ ...suppose!(answer), assess: true }, call));
  // Nobody says yes before the losses are shown; but fencing must not wait for a leader that is slow.
  const isAsking = Boolean(suppose && !plan.value && !plan.failure && !wanted);
  // The cluster would keep such a request pending, or refuse it. A fencing is always worth the try.
  const isBlocked = !wanted && Boolean(plan.value?.obstacles.length);
  useLayoutEffect(() => dialog.current?.showModal(), []);

  async function act(event: Event) {
    event.preventDefault();
    setDoing(true);
    setFailure("");
    try {
      told.value = { text: await action.run(answer.trim(), force), failed: false };
      dialog.current?.close();
    } catch (error) {
      const risk = overrule && riskOf(error);
      if (risk) setForcible(true);
      // Somebody may have closed the dialog while they waited.
      if (dialog.current?.open) setFailure(risk ? `${risk}.` : wordsFor(error));
      else told.value = { text: wordsFor(error), failed: true };
      setDoing(false);
    }
  }

  return (
    <dialog ref={dialog} aria-labelledby="question" onClose={() => asked.value === action && (asked.value = undefined)}>
      <form onSubmit={act}>
        <h2 id="question">{title}</h2>
        <div class="body">
          {text.map((paragraph) => (
            <p key={paragraph}>{paragraph}</p>
          ))}
          {dangers.map((danger) => (
            <p key={danger} class="banner bad">
              {danger}
            </p>
          ))}
          {choice && (
            <label>
              {choice.label}
              <select value={answer} onChange={(event) => setAnswer(event.currentTarget.value)}>
                {choice.options.map(({ value, label }) => (
                  <option key={value} value={value}>
                    {label}
                  </option>
                ))}
              </select>
            </label>
          )}
          {entry && (
            <label>
              {entry.label}
              <input
                value={answer}
                placeholder={entry.placeholder}
                required
                autocomplete="off"
                spellcheck={false}
                onInput={(event) => setAnswer(event.currentTarget.value)}
              />
            </label>
          )}
          {suppose && <Consequences plan={plan} summarize={summarize} />}
          {stops.length > namedMax ? (
            <Fold summary={`Stops at once: ${count(stops.length, "resource")}`}>
              <p>{stops.join(", ")}</p>
            </Fold>
          ) : (
            stops.length > 0 && <p class="failure">Stops at once: {stops.join(", ")}.</p>
          )}
        </div>
        {wanted && (
          <label>
            <span>
              Type <strong>{wanted}</strong> to continue
            </span>
            <input value={typed} onInput={(event) => setTyped(event.currentTarget.value)} autocomplete="off" spellcheck={false} />
          </label>
        )}
        {failure && (
          <p class="failure" role="alert">
            {failure}
          </p>
        )}
        {overrule && isForcible && <CheckField path="force" label={overrule} value={force} onChange={setForce} />}
        <div class="actions end">
          <button type="button" onClick={() => dialog.current?.close()}>
            {doing || isRefused ? "Close" : "Cancel"}
          </button>
          {!isRefused && (
            <button type="submit" class={wanted ? "danger" : "main"} disabled={doing || isAsking || isBlocked || typed !== wanted}>
              {doing ? "Doing it …" : action.label}
            </button>
          )}
        </div>
      </form>
    </dialog>
  );
}
