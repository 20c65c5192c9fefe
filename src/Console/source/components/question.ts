// What somebody is offered, what they are asked before it happens, and what they are told afterwards.
import type { DescMethod } from "@bufbuild/protobuf";
import { signal } from "@preact/signals";
import { wordsFor } from "../api/failures";
import type { Supposition } from "../plan/summary";
import type { Input, Values } from "./Inputs";

/** Something that a button does. */
export interface Action {
  label: string;
  /** The call that it makes: only those who may make it see the button. */
  needs: DescMethod;
  /** Whether only an administrator may make the call in this way. */
  isForAdmins?: boolean;
  /** Whether the roles with labels may make the call in this way. */
  isForTeams?: boolean;
  /** Asked first; without it a click is enough. */
  question?: Question;
  /** Does it, with what was chosen or entered, and says so in a sentence. */
  run: (answer: string, confirmed: Confirmation) => Promise<string>;
}

/** What somebody has agreed to. */
export interface Confirmation {
  force: boolean;
  /** Of the question's inputs, without blanks at their ends. */
  values: Values;
  /** For the call that makes the change: the cluster refuses it if the preview is no longer true. */
  previewDigest: string;
  /** What was previewed; unset if the preview failed. */
  supposed?: Supposition;
}

/** A button that opens a dialog of its own. */
export interface Opener {
  label: string;
  needs: DescMethod;
  open: () => void;
}

/** A page where something is done. */
export interface Link {
  label: string;
  /** The call that the page is for; unset where it only shows. */
  needs?: DescMethod;
  address: string;
}

export type Offer = Action | Link | Opener;

/** Whether a dialog comes before anything is done. */
export const asksFirst = (offer: Offer): boolean => "open" in offer || ("run" in offer && offer.question !== undefined);

export const isDangerous = (offer: Offer): boolean => "run" in offer && Boolean(offer.question?.typed);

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
  /** Fields to fill in, which the preview does not depend on. */
  inputs?: readonly Input[];
  /** Asks the cluster what it would do. */
  suppose?: (answer: string) => Supposition | Promise<Supposition>;
  /** More paragraphs, which only the supposition gives. */
  explain?: (supposed: Supposition) => readonly string[];
  /** How many calls make the change that is previewed. Default: 1. */
  callCount?: (answer: string) => number;
  /** Whether it may be confirmed before its preview has come. */
  isUrgent?: boolean;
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
export async function perform(action: Action | Opener): Promise<void> {
  if ("open" in action) return action.open();
  if (action.question) {
    asked.value = action;
    return;
  }
  told.value = await action.run("", { force: false, values: {}, previewDigest: "" }).then(
    (text) => ({ text, failed: false }),
    (error) => ({ text: wordsFor(error), failed: true }),
  );
}
