import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { MoreIcon } from "./icons";
import { asksFirst, isDangerous, perform, type Offer } from "./question";

const gapPixels = 4;

/** A button that opens a list of offers; they are worked out only then. */
export function Menu({ label, offers }: { label: string; offers: () => readonly Offer[] }) {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        ref={button}
        type="button"
        class="icon"
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(true)}
      >
        <MoreIcon />
      </button>
      {isOpen && <Items label={label} offers={offers()} button={button} close={() => setOpen(false)} />}
    </>
  );
}

function Items({
  label,
  offers,
  button,
  close,
}: {
  label: string;
  offers: readonly Offer[];
  button: RefObject<HTMLButtonElement | null>;
  close: () => void;
}) {
  const menu = useRef<HTMLDivElement>(null);
  const items = () => [...menu.current!.querySelectorAll("button")];
  useLayoutEffect(() => {
    const list = menu.current!;
    list.showPopover();
    const { bottom, right } = button.current!.getBoundingClientRect();
    list.style.top = `${Math.max(0, Math.min(bottom + gapPixels, innerHeight - list.offsetHeight - gapPixels))}px`;
    list.style.left = `${Math.max(gapPixels, right - list.offsetWidth)}px`;
    items()[0]?.focus();
  }, []);

  function press(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "Tab") menu.current!.hidePopover();
    if (!step) return;
    event.preventDefault();
    const all = items();
    all.at((all.indexOf(document.activeElement as HTMLButtonElement) + step) % all.length)?.focus();
  }

  function choose(offer: Offer) {
    close();
    button.current!.focus();
    if ("address" in offer) location.hash = offer.address;
    else void perform(offer);
  }

  return (
    <div
      ref={menu}
      popover="auto"
      role="menu"
      aria-label={label}
      onKeyDown={press}
      onToggle={(event) => event.newState === "closed" && close()}
    >
      {offers.length === 0 && (
        <button type="button" role="menuitem" aria-disabled="true">
          Nothing can be done now
        </button>
      )}
      {offers.map((offer) => (
        <button
          key={offer.label}
          type="button"
          role="menuitem"
          class={isDangerous(offer) ? "danger" : undefined}
          onClick={() => choose(offer)}
        >
          {offer.label}
          {asksFirst(offer) && " …"}
        </button>
      ))}
    </div>
  );
}
