import { NotificationState } from "../../generated/microkernel/v1/notification_pb.js";
import type { Happened } from "../api/events";
import { beginOf, type Incident } from "../api/incidents";
import { lengthWords, momentWords } from "../components/Ago";
import { Badge } from "../components/Badge";
import { Fold } from "../components/Page";
import { ofIncident, ofSeverity } from "../components/displayState";
import { AgentOutput } from "./AgentOutput";
import { eventsOf, stepsOf, type Step } from "./steps";

const secondsWords = (ms: number) => (ms < 100_000 ? `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 1)} s` : lengthWords(ms / 1000));

/** An incident in a line, which unfolds to each step with its time; `events` may have others too. */
export function IncidentCard({ incident, events, opens = false }: { incident: Incident; events: readonly Happened[]; opens?: boolean }) {
  const outcome = ofIncident(incident);
  const date = new Date(beginOf(incident));
  const isOver = incident.state === NotificationState.OVER && outcome.tone !== "bad";
  const title = incident.title;
  const summary = (
    <>
      <Badge {...outcome} /> {isOver ? <span>{title}</span> : <strong>{title}</strong>}{" "}
      <time dateTime={date.toISOString()} title={date.toLocaleString()}>
        {momentWords(date)}
      </time>
      <span class="outcome">{outcome.word}</span>
    </>
  );
  return (
    <Fold look={`incident ${outcome.tone}${isOver ? " over" : ""}`} summary={summary} opens={opens}>
      {() => <Steps incident={incident} steps={stepsOf(eventsOf(incident, events))} />}
    </Fold>
  );
}

function Steps({ incident, steps }: { incident: Incident; steps: readonly Step[] }) {
  const down = incident.outages.filter(({ until }) => !until).map(({ resource }) => resource);
  const begin = steps[0]?.at ?? 0;
  const whole = Math.max(1, ...steps.map(({ at, took = 0 }) => at + took - begin));
  return (
    <>
      {down.length > 1 && <p class="failure">Down: {down.join(", ")}.</p>}
      <ol class="steps">
        {steps.map((step) => (
          <Line key={`${step.at} ${step.node} ${step.text}`} step={step} begin={begin} whole={whole} />
        ))}
      </ol>
      {incident.problems.map(({ message }) => (
        <p key={message} class="faint">
          {message}
        </p>
      ))}
    </>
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
        {text}
        {run && ` on ${node}`}
        {took !== undefined && <span class="faint"> took {secondsWords(took)}</span>}
        {detail && <p class="faint">{detail}</p>}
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
