import { useRef } from "preact/hooks";

/** Returns a guard for what creates something each time: it ignores a call while the one before is under way. */
export function useOnce(): (act: () => Promise<void>) => Promise<void> {
  const isBusy = useRef(false);
  return async (act) => {
    if (isBusy.current) return;
    isBusy.current = true;
    try {
      await act();
    } finally {
      isBusy.current = false;
    }
  };
}

/** Cancels the second click of a double click, which may come after the first has been answered. */
export function isRepeated(click: MouseEvent): boolean {
  if (click.detail > 1) click.preventDefault();
  return click.detail > 1;
}
