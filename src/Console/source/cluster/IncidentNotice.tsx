import { signal } from "@preact/signals";
import { Severity } from "../../generated/microkernel/v1/event_pb.js";
import { beginOf, recentIncidents, type Incident } from "../api/incidents";
import { historyOf } from "../history/filter";
import { momentWords, now } from "../components/Ago";
import { ofIncident } from "../components/displayState";
import { count } from "../components/words";

/** Long enough for a weekend and a holiday. */
const shownMs = 7 * 86_400_000;

const key = "incidents-seen-until";

/** When the last incident began that somebody has dismissed in this browser. */
const seenUntil = signal(Number(localStorage.getItem(key)));

/** Says that something happened, also when all is well again, until somebody has seen it. */
export function IncidentNotice() {
  const unseen = recentIncidents.value
    .filter(({ severity, outages }) => severity === Severity.CRITICAL || outages.length > 0)
    .filter((one) => beginOf(one) > Math.max(seenUntil.value, now.value - shownMs));
  // A resource that fails later must not hide the loss of a host.
  const incident = unseen.find(({ severity }) => severity === Severity.CRITICAL) ?? unseen[0];
  if (!incident) return null;
  const dismiss = () => localStorage.setItem(key, `${(seenUntil.value = beginOf(unseen[0]!))}`);
  return <Notice key={incident.incident} incident={incident} others={unseen.length - 1} dismiss={dismiss} />;
}

function Notice({ incident, others, dismiss }: { incident: Incident; others: number; dismiss: () => void }) {
  const outcome = ofIncident(incident);
  return (
    <section class={`banner notice ${outcome.tone === "bad" ? "bad" : "uneasy"}`} aria-label="Last incident">
      <p>
        <strong>{incident.title}</strong> at {momentWords(new Date(beginOf(incident)))}: {outcome.word}.
        {others > 0 && ` ${count(others, "other incident")} in the last 7 days.`}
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
