import { signal } from "@preact/signals";
import { recentEvents } from "../api/events";
import { historyOf } from "../history/filter";
import type { Incident } from "../history/incidents";
import { titleOf, useOutcome } from "../history/outcome";
import { recentIncidents } from "../history/recent";
import { momentWords, now } from "../components/Ago";
import { count } from "../components/words";

/** Long enough for a weekend and a holiday. */
const shownMs = 7 * 86_400_000;

const key = "incidents-seen-until";

/** When the last incident began that somebody has dismissed in this browser. */
const seenUntil = signal(Number(localStorage.getItem(key)));

/** Says that something happened, also when all is well again, until somebody has seen it. */
export function IncidentNotice() {
  const unseen = recentIncidents.value.filter(({ begin }) => begin > Math.max(seenUntil.value, now.value - shownMs));
  // A resource that fails later must not hide the loss of a host.
  const incident = unseen.find(({ nodes, withoutQuorum }) => nodes.length + withoutQuorum.length > 0) ?? unseen[0];
  if (!incident) return null;
  const dismiss = () => localStorage.setItem(key, `${(seenUntil.value = unseen[0]!.begin)}`);
  return <Notice key={incident.begin} incident={incident} others={unseen.length - 1} dismiss={dismiss} />;
}

function Notice({ incident, others, dismiss }: { incident: Incident; others: number; dismiss: () => void }) {
  const outcome = useOutcome(incident, recentEvents.value ?? []);
  return (
    <section class={`banner notice ${outcome.tone === "bad" ? "bad" : "uneasy"}`} aria-label="Last incident">
      <p>
        <strong>{titleOf(incident)}</strong> at {momentWords(new Date(incident.begin))}
        {outcome.word && `: ${outcome.word}`}.{others > 0 && ` ${count(others, "other incident")} in the last 7 days.`}
      </p>
      <div class="actions">
        <a class="button" href={historyOf({ period: "7d" })}>
          Show what happened
        </a>
        <button type="button" onClick={dismiss}>
          Dismiss
        </button>
      </div>
    </section>
  );
}
