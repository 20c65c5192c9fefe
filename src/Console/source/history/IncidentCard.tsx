import type { Happened } from "../api/events";
import { momentWords } from "../components/Ago";
import { Badge } from "../components/Badge";
import { Fold } from "../components/Page";
import { ofSeverity } from "../components/displayState";
import { plain } from "../components/words";
import { AgentOutput } from "./AgentOutput";
import type { Incident, Step } from "./incidents";
import { secondsWords, titleOf, useOutcome } from "./outcome";

/** An incident in a line, which unfolds to each step with its time; `events` has what followed it too. */
export function IncidentCard({ incident, events, opens = false }: { incident: Incident; events: readonly Happened[]; opens?: boolean }) {
  const { begin, steps } = incident;
  const outcome = useOutcome(incident, events);
  const date = new Date(begin);
  const whole = Math.max(1, ...steps.map(({ at, took = 0 }) => at + took - begin));
  const summary = (
    <>
      <Badge {...outcome} /> <strong>{titleOf(incident)}</strong>{" "}
      <time dateTime={date.toISOString()} title={date.toLocaleString()}>
        {momentWords(date)}
      </time>
      <span class="outcome">{outcome.word}</span>
    </>
  );
  return (
    <Fold look={`incident ${outcome.tone}`} summary={summary} opens={opens}>
      {() => (
        <>
          {outcome.lost.length > 3 && <p class="failure">Stayed down: {outcome.lost.join(", ")}.</p>}
          <ol class="steps">
            {steps.map((step) => (
              <Line key={`${step.at} ${step.node} ${step.text}`} step={step} begin={begin} whole={whole} />
            ))}
          </ol>
        </>
      )}
    </Fold>
  );
}

function Line({ step, begin, whole }: { step: Step; begin: number; whole: number }) {
  const { at, took, node, text, detail, severity, run } = step;
  const left = (100 * (at - begin)) / whole;
  return (
    <li>
      <span class="at">{secondsWords(at - begin)}</span>
      <Badge {...ofSeverity(severity)} />
      <div>
        <span class="hidden">{ofSeverity(severity).word}: </span>
        {plain(text)}
        {run && ` on ${node}`}
        {took !== undefined && <span class="faint"> took {secondsWords(took)}</span>}
        {detail && <p class="faint">{plain(detail)}</p>}
        {run && <AgentOutput {...run} node={node} from={at} to={at + (took ?? 0)} />}
      </div>
      <span class="span" aria-hidden="true">
        <span
          class={ofSeverity(severity).tone}
          style={{ marginLeft: `${Math.min(left, 99)}%`, width: `${Math.max((100 * (took ?? 0)) / whole, 1)}%` }}
        />
      </span>
    </li>
  );
}
