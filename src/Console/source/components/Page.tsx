// What every page is made of.
import type { ComponentChildren } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { descriptionOf, labelsOf, type Declared } from "../api/objects";
import type { Answer } from "../api/useAnswer";
import { Offers } from "./Offers";
import type { Offer } from "./question";

/** The name of a page, what it is about, and what can be done there. */
export const PageHeading = ({
  title,
  offers = [],
  children,
}: {
  title: ComponentChildren;
  offers?: readonly Offer[];
  children?: ComponentChildren;
}) => (
  <header class="page-heading">
    <div>
      <h1 tabIndex={-1}>{title}</h1>
      {children && <div class="lead">{children}</div>}
    </div>
    <Offers offers={offers} />
  </header>
);

/** A part of a page in a frame. */
export function Panel({
  title,
  offers = [],
  look = "",
  children,
}: {
  title: string;
  offers?: readonly Offer[] /** A class of the style sheet. */;
  look?: string;
  children: ComponentChildren;
}) {
  const id = useId();
  return (
    <section class={`panel ${look}`} aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        <Offers offers={offers} />
      </header>
      <div class="body">{children}</div>
    </section>
  );
}

/** A line that unfolds. `opens` unfolds it, and leaves it so; content that is a function is made only then. */
export function Fold({
  summary,
  opens = false,
  look,
  children,
}: {
  summary: ComponentChildren;
  opens?: boolean;
  look?: string;
  children: ComponentChildren | (() => ComponentChildren);
}) {
  const [isOpen, setOpen] = useState(opens);
  useEffect(() => void (opens && setOpen(true)), [opens]);
  return (
    <details class={look} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {typeof children === "function" ? isOpen && children() : children}
    </details>
  );
}

export const Reading = () => <p class="empty">Reading …</p>;

/** Shows an answer of the cluster, or that there is none: never an empty list in its place. */
export function Answered<T>({ answer: { value, failure }, children }: { answer: Answer<T>; children: (value: T) => ComponentChildren }) {
  if (failure)
    return (
      <p class="failure" role="alert">
        {failure}
      </p>
    );
  return value === undefined ? <Reading /> : children(value);
}

/** What people have noted of an object. */
export const Notes = ({ object }: { object: Declared | undefined }) => (
  <>
    {descriptionOf(object) && <span class="description">{descriptionOf(object)}</span>}
    {labelsOf(object).map((label) => (
      <span key={label} class="tag">
        {label}
      </span>
    ))}
  </>
);

/** Names, each with its value. */
export const Facts = ({ facts }: { facts: readonly (readonly [name: string, value: ComponentChildren])[] }) => (
  <dl>
    {facts.map(([name, value]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{value}</dd>
      </div>
    ))}
  </dl>
);
