// What somebody has entered and not applied. It outlives its page, but only in memory, because it may hold passwords.
import { useEffect, useRef, useState } from "preact/hooks";
import { declared } from "../api/objects";
import { session } from "../api/session";
import { route } from "../app/route";
import type { Known } from "./revisions";

const keptMax = 20;

/** By user and address, the one that was changed last at the end. */
const kept = new Map<string, unknown>();

/** `known` has the objects as they were when the draft was begun or merged, so that a change of somebody else is noticed. */
type Begun<T> = T & { known: Known };

export interface KeptDraft<T = unknown> {
  value: Begun<T>;
  /** Whether it is from an earlier visit to this page. */
  isRestored: boolean;
  /** Does not offer it again: it was applied or cancelled. */
  forget: () => void;
  /** Begins again with what is declared now. */
  discard: () => void;
}

function keyOfPage(): string {
  const now = session.peek();
  return JSON.stringify([now.state === "in" && [now.caller.name, now.caller.role], route.peek()]);
}

/** Keeps a page's input for a return to its address, and has the browser ask before a reload drops it. */
export function useDraft<T extends object>(initial: () => T): KeptDraft<T> & { update: (part: Partial<Begun<T>>) => void } {
  const begin = (): Begun<T> => ({ ...initial(), known: declared.peek()! });
  const [key] = useState(keyOfPage);
  const [isRestored, setRestored] = useState(kept.has(key));
  const [value, setValue] = useState(() => (kept.get(key) as Begun<T> | undefined) ?? begin());
  const latest = useRef(value);
  useEffect(() => {
    const warn = (event: Event) => void (kept.has(key) && event.preventDefault());
    addEventListener("beforeunload", warn);
    return () => removeEventListener("beforeunload", warn);
  }, []);

  function show(next: Begun<T>): void {
    latest.current = next;
    setValue(next);
    kept.delete(key);
  }

  return {
    value,
    isRestored,
    update: (part) => {
      show({ ...latest.current, ...part });
      kept.set(key, latest.current);
      if (kept.size > keptMax) kept.delete(kept.keys().next().value!);
    },
    forget: () => void kept.delete(key),
    discard: () => {
      show(begin());
      setRestored(false);
    },
  };
}
