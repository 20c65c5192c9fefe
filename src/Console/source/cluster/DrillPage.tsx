import { DrillVerdict, DrillWeight } from "../../generated/microkernel/v1/drill_pb.js";
import { DrillService } from "../../generated/microkernel/v1/drill_service_pb.js";
import { drills, patient } from "../api/clients";
import { head, isChangeable } from "../api/status";
import { useAnswer } from "../api/useAnswer";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Answered, Facts, PageHeading, Panel } from "../components/Page";
import type { Action } from "../components/question";
import { aged, type DisplayState } from "../components/displayState";
import { Table } from "../components/Table";
import { count, naturally, plain } from "../components/words";

export const ofVerdict = (verdict: DrillVerdict | undefined): DisplayState =>
  verdict === DrillVerdict.SURVIVES
    ? { word: "would work", tone: "good", shape: "full" }
    : verdict === DrillVerdict.FAILS
      ? { word: "would fail", tone: "bad", shape: "cross" }
      : { word: "not known", tone: "uneasy", shape: "question" };

const ofWeight = (weight: DrillWeight): DisplayState =>
  weight === DrillWeight.OBSTACLE
    ? { word: "obstacle", tone: "bad", shape: "cross" }
    : weight === DrillWeight.WARNING
      ? { word: "warning", tone: "uneasy", shape: "half" }
      : { word: "not checked", tone: "uneasy", shape: "question" };

const runDrill: Action = {
  label: "Run a drill now",
  needs: DrillService.method.runDrill,
  run: async () => `The drill has ${count((await drills.runDrill({}, patient)).report?.findings.length ?? 0, "finding")}.`,
};

/** Whether a failover would work now, and what stands in its way. */
export function DrillPage() {
  const { drill } = head.value!;
  const last = useAnswer("drill", (call) => drills.getDrill({}, call), `${drill?.time?.seconds} ${drill?.time?.nanos}`);
  return (
    <>
      <PageHeading title="Failover drill" offers={isChangeable() && drill ? [runDrill] : []}>
        Checks whether a failover would work, without touching a service.
      </PageHeading>
      {!drill ? (
        <p class="banner uneasy">
          No node runs the drill. Its package is <code>microkernel-drill</code>.
        </p>
      ) : (
        <>
          <Panel title="Verdict">
            <p>
              <StateBadge displayState={aged(ofVerdict(drill.verdict))} />: {drill.summary}
              {drill.time && (
                <>
                  , checked <Ago time={drill.time} suffix=" ago" />
                </>
              )}
            </p>
            <Facts
              facts={drill.losses
                .toSorted((one, other) => naturally(one.node, other.node))
                .map(({ node, verdict }) => [`Without ${node}`, <StateBadge key={node} displayState={aged(ofVerdict(verdict))} />])}
            />
          </Panel>
          <Panel title="Findings">
            <Answered answer={last}>
              {({ report }) => (
                <Table
                  rows={report?.findings ?? []}
                  nameOf={({ message, losses }) => `${message} ${losses}`}
                  empty={report ? "The last drill found nothing." : "There was no drill yet."}
                  columns={[
                    { title: "Weight", cell: ({ weight }) => <StateBadge displayState={ofWeight(weight)} /> },
                    {
                      title: "Finding",
                      cell: ({ message, remedy }) => (
                        <>
                          {plain(message)}
                          <p class="faint">{remedy}</p>
                        </>
                      ),
                    },
                    { title: "For the loss of", minor: true, cell: ({ losses }) => losses.join(", ") || "any host" },
                  ]}
                />
              )}
            </Answered>
          </Panel>
        </>
      )}
    </>
  );
}
