import type { Problem } from "../../generated/microkernel/v1/status_pb.js";
import { to } from "../app/route";
import { StateBadge } from "../components/Badge";
import { Offers } from "../components/Offers";
import { Fold, Panel } from "../components/Page";
import { ofSeverity } from "../components/displayState";
import { naturally } from "../components/words";
import { causes, consequencesOf, severityOf } from "./problems";
import { remediesOf } from "./remedies";
import { runbooks } from "./RunbookPage";
import { noteOn, silenceOffers } from "./silences";

/** More problems of one code than this are one entry. */
const apartMax = 3;

/** What needs somebody, the worst first: each a headline, one cause and a button. */
export function Problems() {
  if (causes.value.length === 0) return null;
  const alike = Map.groupBy(causes.value, (problem) => `${problem.code} ${severityOf(problem)}`);
  return (
    <Panel title="Problems" look="problems">
      {[...alike].map(([key, all]) => (all.length > apartMax ? <Many key={key} all={all} /> : <Each key={key} all={all} />))}
    </Panel>
  );
}

const nameOf = ({ about }: Problem) => about?.name ?? "";

const RunbookLink = ({ code }: { code: string }) =>
  runbooks.has(code) && (
    <a class="to-runbook" href={to("runbook", code)}>
      Run-book
    </a>
  );

function Each({ all }: { all: readonly Problem[] }) {
  const byName = Map.groupBy(
    all.toSorted((one, other) => naturally(nameOf(one), nameOf(other))),
    nameOf,
  );
  return (
    <>{[...byName].flatMap(([name, own]) => own.map((problem) => <One key={`${name} ${own.indexOf(problem)}`} problem={problem} />))}</>
  );
}

function One({ problem }: { problem: Problem }) {
  const { code, about, message, headline, cause } = problem;
  const displayState = ofSeverity(severityOf(problem));
  const page = about && ["Node", "Resource"].includes(about.kind) ? to(about.kind.toLowerCase(), about.name) : undefined;
  return (
    <article class={`problem ${displayState.tone}`}>
      <h3>
        <StateBadge displayState={displayState} quiet /> {page ? <a href={page}>{headline}</a> : headline}
      </h3>
      <Offers offers={remediesOf([problem])} />
      <p>
        {cause}
        <Results all={consequencesOf(problem)} />
        {problem.silence && <span class="faint"> {noteOn(problem.silence)}</span>}
      </p>
      <RunbookLink code={code} />
      <Fold summary="Details">
        {() => (
          <>
            <p>{message}</p>
            <p>{problem.remedy}</p>
            {consequencesOf(problem).map((one) => (
              <p key={one.message}>{one.message}</p>
            ))}
            <p>
              <code class="faint">{code}</code>
            </p>
            <Offers offers={silenceOffers(problem)} />
          </>
        )}
      </Fold>
    </article>
  );
}

function Results({ all }: { all: readonly Problem[] }) {
  const lines = [...new Set(all.map(({ headline }) => headline))];
  const more = lines.length > apartMax ? `; and ${lines.length - apartMax} more` : "";
  return lines.length === 0 ? null : (
    <>
      <br />
      <strong>As a result:</strong> {lines.slice(0, apartMax).join("; ")}
      {more}.
    </>
  );
}

/** The cluster's headline for all problems of a code and severity is not true of a part of them. */
function commonHeadlineOf(all: readonly Problem[]): string {
  const { code, severity, headline, commonHeadline } = all[0]!;
  const isComplete = causes.value.every((one) => all.includes(one) === (one.code === code && one.severity === severity));
  return (isComplete && commonHeadline) || `${headline}, and ${all.length - 1} more`;
}

function Many({ all }: { all: readonly Problem[] }) {
  const first = all[0]!;
  const displayState = ofSeverity(severityOf(first));
  return (
    <article class={`problem ${displayState.tone}`}>
      <h3>
        <StateBadge displayState={displayState} quiet /> {commonHeadlineOf(all)}
      </h3>
      <Offers offers={remediesOf(all)} />
      <p>
        {first.cause} <span class="faint">({nameOf(first)})</span>
        <Results all={all.flatMap(consequencesOf)} />
      </p>
      <RunbookLink code={first.code} />
      <Fold summary={`Show all ${all.length}`}>{() => <Each all={all} />}</Fold>
    </article>
  );
}
