import type { ComponentChildren, RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

/** A form in front of the page. */
export function Modal({
  title,
  dialog,
  onSubmit,
  onClose,
  children,
}: {
  title: string;
  dialog: RefObject<HTMLDialogElement | null>;
  onSubmit: () => void;
  onClose: () => void;
  children: ComponentChildren;
}) {
  useLayoutEffect(() => dialog.current?.showModal(), []);

  function submit(event: Event): void {
    event.preventDefault();
    onSubmit();
  }

  return (
    <dialog ref={dialog} aria-labelledby="question" onClose={onClose}>
      <form onSubmit={submit}>
        <h2 id="question">{title}</h2>
        {children}
      </form>
    </dialog>
  );
}
