import type { JSX } from "preact";
import type { Shape, DisplayState, Tone } from "./displayState";

const shapes: Record<Shape, JSX.Element> = {
  full: <circle cx="8" cy="8" r="6" />,
  diamond: <path d="M8 .8 15.2 8 8 15.2.8 8z" />,
  half: (
    <g>
      <circle cx="8" cy="8" r="5.2" class="lined" />
      <path d="M8 2.8a5.2 5.2 0 0 1 0 10.4z" />
    </g>
  ),
  cross: <path d="M3.2 3.2 12.8 12.8M12.8 3.2 3.2 12.8" class="lined thick" />,
  question: <path d="M5 5.6C5 1.6 11 1.6 11 5.5 11 8 8 7.9 8 10.4M8 13v.8" class="lined thick" />,
  empty: <circle cx="8" cy="8" r="5.2" class="lined" />,
};

/** A shape for eyes that are quick; the word beside it says the same. */
export const Badge = ({ shape, tone }: { shape: Shape; tone: Tone }) => (
  <svg class={`mark ${tone}`} viewBox="0 0 16 16" aria-hidden="true">
    {shapes[shape]}
  </svg>
);

/** How something stands: its shape and its word. With `quiet` the word is for screen readers and the pointer, where there is little room. */
export const StateBadge = ({ displayState, quiet }: { displayState: DisplayState; quiet?: boolean }) => (
  <span class={`stand ${displayState.tone}${quiet ? " quiet" : ""}`} title={quiet ? displayState.word : undefined}>
    <Badge {...displayState} />
    <span class="word">{displayState.word}</span>
  </span>
);
