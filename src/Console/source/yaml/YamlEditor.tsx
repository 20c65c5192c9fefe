import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { FieldProblem } from "../api/failures";
import { useAgent, useAgents } from "../change/agents";
import { placeAt } from "./place";
import { completes, suggestionsAt, type Suggestion } from "./suggestions";

const linesMin = 8;

/** A text field for manifests that completes fields and values, and marks the lines that have a mistake. */
export function YamlEditor({
  value,
  problems,
  label,
  onChange,
}: {
  value: string;
  problems: readonly FieldProblem[];
  label: string;
  onChange: (value: string) => void;
}) {
  const field = useRef<HTMLTextAreaElement>(null);
  // Where completion was asked for, and what the user has picked there; undefined while nothing is offered.
  const [asked, setAsked] = useState<{ caret: number; picked?: number }>();
  const caret = asked?.caret;
  const agents = useAgents();
  const { value: agent } = useAgent(/^\s+agent:\s*"?([\w:.@-]+)/m.exec(value)?.[1] ?? "");
  const mistakes = problems.flatMap(({ line, path, text }) => (line ? [{ line, text: path ? `${path}: ${text}` : text }] : []));
  const place = useMemo(() => (caret === undefined ? undefined : placeAt(value, caret)), [value, caret]);
  const offered = useMemo(() => (place ? suggestionsAt(place, { agents, agent }) : []), [place, agents, agent]);
  const isOpen = offered.length > 0;
  // Enter and Tab take this one. Without it they keep the word as it was typed.
  const isAtLineEnd = (value[caret ?? 0] ?? "\n") === "\n";
  const chosen = isOpen ? (asked?.picked ?? (isAtLineEnd && completes(offered[0]!, place!) ? 0 : undefined)) : undefined;
  useEffect(() => void document.getElementById(`offer-${chosen}`)?.scrollIntoView({ block: "nearest" }), [chosen]);

  function insert(text: string, replaced = 0) {
    const input = field.current!;
    input.focus();
    input.setSelectionRange(input.selectionStart - replaced, input.selectionEnd);
    // The only way that undo knows of.
    if (!document.execCommand("insertText", false, text)) input.setRangeText(text, input.selectionStart, input.selectionEnd, "end");
    onChange(input.value);
  }

  function take({ text }: Suggestion) {
    insert(text.endsWith(":") ? `${text} ` : text, place!.word.length);
    setAsked(undefined);
  }

  function press(event: KeyboardEvent) {
    const input = event.currentTarget as HTMLTextAreaElement;
    const { key } = event;
    if (event.isComposing) return;
    if (key === " " && event.ctrlKey) setAsked({ caret: input.selectionStart, picked: 0 });
    else if (isOpen && key === "ArrowDown") setAsked({ caret: caret!, picked: ((chosen ?? -1) + 1) % offered.length });
    else if (isOpen && key === "ArrowUp") setAsked({ caret: caret!, picked: (chosen || offered.length) - 1 });
    else if (chosen !== undefined && (key === "Enter" || key === "Tab")) take(offered[chosen]!);
    else if (isOpen && key === "Escape") setAsked(undefined);
    else if (key === "Enter" && !event.ctrlKey) insert(`\n${indentAfter(value, input.selectionStart)}`);
    // Any other key may move the caret away from the word.
    else return setAsked(undefined);
    event.preventDefault();
    event.stopPropagation();
  }

  function type(event: Event) {
    const input = event.currentTarget as HTMLTextAreaElement;
    onChange(input.value);
    const at = placeAt(input.value, input.selectionStart);
    setAsked(at && at.word.length > 0 ? { caret: input.selectionStart } : undefined);
  }

  const wrong = new Set(mistakes.map(({ line }) => line));
  const lines = value.split("\n");
  return (
    <div class="yaml">
      <pre class="numbers" aria-hidden="true">
        {lines
          .map((_, index) => index + 1)
          .map((line) => (
            <span key={line} class={wrong.has(line) ? "bad" : undefined}>
              {wrong.has(line) ? "✕" : ""}
              {line}
              {"\n"}
            </span>
          ))}
      </pre>
      <div class="writing">
        <textarea
          ref={field}
          value={value}
          rows={Math.max(lines.length, linesMin)}
          wrap="off"
          spellcheck={false}
          autocomplete="off"
          autocapitalize="off"
          aria-label={label}
          aria-autocomplete="list"
          aria-controls={isOpen ? "offers" : undefined}
          aria-activedescendant={chosen === undefined ? undefined : `offer-${chosen}`}
          aria-describedby="yaml-help"
          aria-invalid={mistakes.length > 0}
          onKeyDown={press}
          onInput={type}
          onBlur={() => setAsked(undefined)}
          onClick={() => setAsked(undefined)}
        />
        {isOpen && (
          <div id="offers" role="listbox" aria-label="Suggestions" style={placeOf(value, caret! - place!.word.length, field.current!)}>
            {offered.map((one, index) => (
              // The text field keeps the keyboard.
              <div
                key={one.text}
                id={`offer-${index}`}
                role="option"
                tabIndex={-1}
                aria-selected={index === chosen}
                onMouseDown={(event) => {
                  event.preventDefault();
                  take(one);
                }}
              >
                {one.text} <span class="faint">{one.detail}</span>
              </div>
            ))}
          </div>
        )}
      </div>
      <p id="yaml-help" class="faint">
        Ctrl+Space offers what can stand here. The arrow keys highlight a suggestion, and Enter takes it.
      </p>
      <Mistakes
        mistakes={mistakes}
        show={(line) => {
          const start = lines.slice(0, line - 1).join("\n").length + (line > 1 ? 1 : 0);
          field.current!.focus();
          field.current!.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
        }}
      />
    </div>
  );
}

const Mistakes = ({ mistakes, show }: { mistakes: readonly { line: number; text: string }[]; show: (line: number) => void }) => (
  <ul class="list" aria-live="polite">
    {mistakes.map(({ line, text }) => (
      <li key={`${line} ${text}`} class="failure">
        <button type="button" class="plain" onClick={() => show(line)}>
          Line {line}
        </button>{" "}
        {text}
      </li>
    ))}
  </ul>
);

/** A line continues where the one before began; below a key without a value it is deeper. */
function indentAfter(text: string, caret: number): string {
  const line = text.slice(text.lastIndexOf("\n", caret - 1) + 1, caret);
  const [indent = "", dash] = /^\s*(- )?/.exec(line) ?? [];
  return " ".repeat(indent.length - (dash && line.trim() === "-" ? 2 : 0)) + (/:\s*$/.test(line) ? "  " : "");
}

/** Below the word that is typed; all letters are equally wide. */
function placeOf(text: string, start: number, input: HTMLTextAreaElement) {
  const lines = text.slice(0, start).split("\n");
  return { top: `calc(${lines.length} * 1.5em + 0.6em)`, left: `calc(${lines.at(-1)!.length}ch + 0.6em - ${input.scrollLeft}px)` };
}
