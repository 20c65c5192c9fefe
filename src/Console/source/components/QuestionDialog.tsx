import { useRef, useState } from "preact/hooks";
import { isPreviewOutdated, riskOf, wordsFor } from "../api/failures";
import { useAnswer } from "../api/useAnswer";
import { CheckField } from "../change/Field";
import { Consequences } from "../plan/Consequences";
import { digestToSend, previewOf } from "../plan/preview";
import { areFilled, initialValues, Inputs } from "./Inputs";
import { Modal } from "./Modal";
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
    inputs = [],
    suppose,
    explain,
    callCount,
    isUrgent,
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
  const [values, setValues] = useState(() => initialValues(inputs));
  // How often the preview has turned out to be outdated.
  const [round, setRound] = useState(0);
  const preview = useAnswer(suppose ? `plan ${round} ${answer}` : "", async (call) => previewOf(await suppose!(answer), call));
  const plan = { value: preview.value?.plan, failure: preview.failure };
  const mayConfirmUnseen = isUrgent && round === 0;
  const isAsking = Boolean(suppose && !plan.value && !plan.failure && !mayConfirmUnseen);
  // The cluster would keep such a request pending, or refuse it. A fencing is always worth the try.
  const isBlocked = !wanted && Boolean(plan.value?.obstacles.length);
  const isComplete = typed === wanted && areFilled(inputs, values);
  const paragraphs = [...text, ...(preview.value && explain ? explain(preview.value.supposed) : [])];

  async function act(): Promise<void> {
    setDoing(true);
    setFailure("");
    try {
      const previewDigest = await digestToSend(preview.value, callCount?.(answer) ?? 1);
      const trimmed = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, value.trim()]));
      const confirmed = { force, values: trimmed, previewDigest, supposed: preview.value?.supposed };
      told.value = { text: await action.run(answer.trim(), confirmed), failed: false };
      dialog.current?.close();
    } catch (error) {
      const risk = overrule && riskOf(error);
      if (isPreviewOutdated(error)) setRound(round + 1);
      if (risk) setForcible(true);
      // Somebody may have closed the dialog while they waited.
      if (dialog.current?.open) setFailure(risk ? `${risk}.` : wordsFor(error));
      else told.value = { text: wordsFor(error), failed: true };
      setDoing(false);
    }
  }

  return (
    <Modal title={title} dialog={dialog} onSubmit={act} onClose={() => asked.value === action && (asked.value = undefined)}>
      <div class="body">
        {paragraphs.map((paragraph) => (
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
        <Inputs inputs={inputs} values={values} onChange={setValues} />
        {suppose && <Consequences plan={plan} />}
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
          <button type="submit" class={wanted ? "danger" : "main"} disabled={doing || isAsking || isBlocked || !isComplete}>
            {doing ? "Doing it …" : action.label}
          </button>
        )}
      </div>
    </Modal>
  );
}
