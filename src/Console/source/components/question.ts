// What somebody is offered, what they are asked before it happens, and what they are told afterwards.
import type { DescMethod } from "@bufbuild/protobuf";
import { signal } from "@preact/signals";
import { wordsFor } from "../api/failures";
import type { Summarize, Supposition } from "../plan/summary";

/** Something that a button does. */
export interface Action {
  label: string;
  /** The call that it makes: only those who may make it see the button. */
  needs: DescMethod;
  /** Asked first; without it a click is enough. */
  question?: Question;
  /** Does it, with what was chosen or entered, and says so in a sentence. */
  run: (answer: string, force?: boolean) => Promise<string>;
}

/** A page where something is done. */
export interface Link {
  label: string;
  /** The call that the page is for; unset where it only shows. */
  needs?: DescMethod;
  address: string;
}

export type Offer = Action | Link;

export interface Question {
  title: string;
  /** What it means, a paragraph each. */
  text: readonly string[];
  /** What must not be overlooked, though no plan says it. */
  dangers?: readonly string[];
  /** Whether it cannot be done here; the text says why. */
  isRefused?: boolean;
  /** What stops at once. */
  stops?: readonly string[];
  /** Something to choose, the first value to begin with. */
  choice?: { label: string; options: readonly { value: string; label: string }[] };
  /** Something to enter. */
  entry?: { label: string; placeholder: string };
  /** Asks the cluster what it would do. */
  suppose?: (answer: string) => Supposition;
  /** Puts the answer into words, where the plan is not just what would happen. */
  summarize?: Summarize;
  /** A name to type, for what cannot be taken back. */
  typed?: string;
  /** Consent to a risk for which the cluster has refused; with it, the action is run again with `force`. */
  overrule?: string;
}

/** What is asked now. */
export const asked = signal<Action>();

/** What was done last, or why it was not. */
export const told = signal<{ text: string; failed: boolean }>();

/** Asks its question, or does it. */
export async function perform(action: Action): Promise<void> {
  if (action.question) {
    asked.value = action;
    return;
  }
  told.value = await action.run("").then(
    (text) => ({ text, failed: false }),
    (error) => ({ text: wordsFor(error), failed: true }),
  );
}
