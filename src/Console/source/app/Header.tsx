import { session, signOut } from "../api/session";
import { head, lostSince } from "../api/status";
import { MenuIcon } from "../components/icons";
import { StateBadge } from "../components/Badge";
import { health } from "../problems/problems";
import { to } from "./route";

export function Header({ isMenuOpen, toggleMenu }: { isMenuOpen: boolean; toggleMenu: () => void }) {
  const now = session.value;
  return (
    <header class="top">
      <button type="button" class="skip" onClick={() => document.querySelector<HTMLElement>("h1")?.focus()}>
        Skip to the content
      </button>
      <button type="button" class="icon menu" aria-label="Menu" aria-expanded={isMenuOpen} onClick={toggleMenu}>
        <MenuIcon />
      </button>
      <a class="cluster" href={to()}>
        <img src="icon.svg" alt="" width={22} height={22} />
        {head.value?.cluster ?? "Microkernel"}
      </a>
      <a class={`health ${health.value.tone}`} href={to()}>
        <StateBadge displayState={health.value} />
      </a>
      <p>
        {head.value && !lostSince.value && <span class="minor">live from {head.value.node}</span>}
        {now.state === "in" && (
          <span class="minor">
            {now.caller.name}, {now.caller.role}
          </span>
        )}
        {now.state === "in" && now.byToken && (
          <button type="button" onClick={() => signOut("")}>
            Sign out
          </button>
        )}
      </p>
    </header>
  );
}
