// Controls that keep every character. A browser's own do not: an input drops line breaks, and a textarea drops each CR.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { count } from "../components/words";

type Control = HTMLInputElement | HTMLTextAreaElement;

interface Props {
  value: string;
  onChange: (value: string) => void;
  isSecret?: boolean;
  /** Whether it has room for several lines from the start. */
  isLong?: boolean;
  /** The id of a datalist. */
  list?: string;
  id?: string;
  placeholder?: string;
  "aria-label"?: string;
  "aria-describedby"?: string;
  "aria-invalid"?: boolean;
}

const lineBreak = /[\r\n]/;

/** Returns a text as a textarea holds it. */
const shownOf = (text: string) => text.replaceAll(/\r\n?/g, "\n");

/** Replaces a part of a text, which is given by its positions in what is shown. */
function spliced(text: string, start: number, end: number, inserted: string): string {
  const characters = text.match(/\r\n|./gs) ?? [];
  return characters.slice(0, start).join("") + inserted + characters.slice(end).join("");
}

/** Repeats in a text the edit that a textarea has made to it. New lines end as the others do. */
function edited(text: string, now: string): string {
  const before = shownOf(text);
  const shorter = Math.min(before.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === now[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === now.at(-1 - tail)) tail++;
  const inserted = now.slice(head, now.length - tail);
  return spliced(text, head, before.length - tail, text.includes("\r\n") ? inserted.replaceAll("\n", "\r\n") : inserted);
}

/** A field of one line that grows when it is given several. */
export function TextInput({ value, onChange, isSecret, isLong, list, ...attributes }: Props) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [pasted, setPasted] = useState<{ caret: number }>();
  const [cut, setCut] = useState<{ whole: string; taken: string }>();
  const hasLines = isLong || pasted !== undefined || lineBreak.test(value);
  useLayoutEffect(() => {
    if (!pasted) return;
    area.current!.focus();
    area.current!.setSelectionRange(pasted.caret, pasted.caret);
  }, [pasted]);

  function insert(event: Event, text: string) {
    if (!(hasLines ? /\r/ : lineBreak).test(text)) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget as Control;
    const whole = spliced(value, selectionStart!, selectionEnd!, text);
    // A password that is copied from a terminal comes with the end of its line.
    const line = whole.replace(/\r?\n$/, "");
    const isOneLine = !hasLines && !lineBreak.test(line);
    if (isOneLine) setCut({ whole, taken: line });
    else setPasted({ caret: selectionStart! + shownOf(text).length });
    onChange(isOneLine ? line : whole);
  }

  const shared = {
    ...attributes,
    spellcheck: false,
    onPaste: (event: ClipboardEvent) => insert(event, event.clipboardData?.getData("text/plain") ?? ""),
    onBeforeInput: (event: InputEvent) => insert(event, event.data ?? event.dataTransfer?.getData("text/plain") ?? ""),
  };
  return (
    <div class="text">
      {hasLines ? (
        <textarea
          {...shared}
          ref={area}
          class={isSecret ? "masked" : undefined}
          rows={4}
          autocomplete="off"
          value={shownOf(value)}
          onInput={(event) => onChange(edited(value, event.currentTarget.value))}
        />
      ) : (
        <input
          {...shared}
          {...(isSecret
            ? ({ type: "password", autocomplete: "new-password" } as const)
            : ({ type: "text", autocomplete: "off", list } as const))}
          value={value}
          onInput={(event) => onChange(event.currentTarget.value)}
        />
      )}
      {cut?.taken === value && <Remark text="The line break at the end was left out." label="Keep it" act={() => onChange(cut.whole)} />}
      {isSecret && lineBreak.test(value) && <p class="faint">{sizeOf(value)}</p>}
      {value.includes("\r") && <Remark text="Its lines end in CR LF, as on Windows." label="Use LF" act={() => onChange(shownOf(value))} />}
    </div>
  );
}

function sizeOf(text: string): string {
  const lines = shownOf(text).replace(/\n$/, "").split("\n").length;
  return `${count(lines, "line")}, ${count(new TextEncoder().encode(text).length, "byte")}`;
}

const Remark = ({ text, label, act }: { text: string; label: string; act: () => void }) => (
  <p class="warnings">
    {text}{" "}
    <button type="button" class="plain" onClick={act}>
      {label}
    </button>
  </p>
);
