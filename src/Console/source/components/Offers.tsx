import { useState } from "preact/hooks";
import { isAdmin, may } from "../api/session";
import { lostSince } from "../api/status";
import { Menu } from "./Menu";
import { asksFirst, isDangerous, perform, type Action, type Offer, type Opener } from "./question";

function isPermitted(offer: Offer): boolean {
  if ("run" in offer) return may(offer.needs, offer.isForTeams) && (!offer.isForAdmins || isAdmin());
  return !offer.needs || may(offer.needs);
}

/** Returns those that the caller's role may use; none while no node answers. */
export const usable = (offers: readonly Offer[]) => (lostSince.value ? [] : offers.filter(isPermitted));

/** Buttons for the first offers, and a menu for the rest. */
export function Offers({ offers, buttonsMax = 4 }: { offers: readonly Offer[]; buttonsMax?: number }) {
  const mine = usable(offers);
  if (mine.length === 0) return null;
  const buttons = mine.length === buttonsMax + 1 ? mine : mine.slice(0, buttonsMax);
  return (
    <div class="actions">
      {buttons.map((offer) =>
        "address" in offer ? (
          <a key={offer.label} class="button" href={offer.address}>
            {offer.label}
          </a>
        ) : (
          <ActionButton key={offer.label} action={offer} />
        ),
      )}
      {mine.length > buttons.length && <Menu label="More actions" offers={() => mine.slice(buttons.length)} />}
    </div>
  );
}

function ActionButton({ action }: { action: Action | Opener }) {
  const [busy, setBusy] = useState(false);

  async function act() {
    // A button that is disabled would not get the keyboard back from its dialog.
    setBusy(!asksFirst(action));
    await perform(action);
    setBusy(false);
  }

  return (
    <button type="button" class={isDangerous(action) ? "danger" : undefined} disabled={busy} onClick={act}>
      {action.label}
      {asksFirst(action) || busy ? " …" : ""}
    </button>
  );
}
