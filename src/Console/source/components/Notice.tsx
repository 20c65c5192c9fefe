import { useEffect } from "preact/hooks";
import { CloseIcon } from "./icons";
import { told } from "./question";

const shownMs = 8_000;

/** Says what was done last; a failure stays until it is closed. */
export function Notice() {
  const now = told.value;
  useEffect(() => {
    if (!now || now.failed) return;
    const timer = setTimeout(() => (told.value = undefined), shownMs);
    return () => clearTimeout(timer);
  }, [now]);
  return (
    <div class="told" role="status">
      {now && (
        <p class={now.failed ? "bad" : "good"}>
          {now.text}
          <button type="button" class="icon" aria-label="Close" onClick={() => (told.value = undefined)}>
            <CloseIcon />
          </button>
        </p>
      )}
    </div>
  );
}
