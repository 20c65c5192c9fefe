import { DrillAssurance, type DrillTakeover, DrillWeight } from "../../generated/microkernel/v1/drill_pb.js";
import { DrillService } from "../../generated/microkernel/v1/drill_service_pb.js";
import { drills, patient } from "../api/clients";
import { head, isChangeable } from "../api/status";
import { may } from "../api/session";
import { useAnswer } from "../api/useAnswer";
import { Ago } from "../components/Ago";
import { StateBadge } from "../components/Badge";
import { Answered, Facts, PageHeading, Panel } from "../components/Page";
import type { Action } from "../components/question";
import { aged, type DisplayState } from "../components/displayState";
import { Table } from "../components/Table";
import { count, naturally } from "../components/words";

const assurances: Record<DrillAssurance, DisplayState> = {
  [DrillAssurance.WOULD_FAIL]: { word: "would fail", tone: "bad", shape: "cross" },
  [DrillAssurance.PROVEN]: { word: "proven", tone: "good", shape: "full" },
  [DrillAssurance.NO_OBSTACLE_FOUND]: { word: "no obstacle found", tone: "good", shape: "half" },
  [DrillAssurance.UNSPECIFIED]: { word: "not known", tone: "uneasy", shape: "question" },
};

export const ofVerdict = ({ assurance = DrillAssurance.UNSPECIFIED }: { assurance?: DrillAssurance } = {}): DisplayState =>
  assurances[assurance] ?? assurances[DrillAssurance.UNSPECIFIED];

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

const Standbys = ({ rows, isCurrent }: { rows: DrillTakeover[]; isCurrent: boolean }) => (
  <Table
    rows={rows}
    nameOf={({ resource, lost }) => `${resource} ${lost}`}
    empty="The last drill lists no resource that would move."
    columns={[
      { title: "Resource", cell: ({ resource, node }) => (node ? `${resource} on ${node}` : resource) },
      {
        title: "Verdict",
        cell: (row) => (
          <>
            <StateBadge displayState={aged(ofVerdict(isCurrent ? row : {}))} />
            {row.notChecked.length > 0 && <p class="faint">Not checked: {row.notChecked.join("; ")}.</p>}
          </>
        ),
      },
      { title: "Last ran there", cell: ({ lastRan }) => (lastRan ? <Ago time={lastRan} suffix=" ago" /> : "not seen") },
      { title: "Switchover", minor: true, cell: ({ switchoverWindow }) => switchoverWindow || "not scheduled" },
    ]}
  />
);

/** Whether a failover would work now, and what stands in its way. */
export function DrillPage() {
  const { drill } = head.value!;
  const mayRead = may(DrillService.method.getDrill);
  const last = useAnswer(mayRead ? "drill" : "", (call) => drills.getDrill({}, call), `${drill?.time?.seconds} ${drill?.time?.nanos}`);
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
              <StateBadge displayState={aged(ofVerdict(drill))} />: {drill.summary}
              {drill.time && (
                <>
                  , checked <Ago time={drill.time} suffix=" ago" />
                </>
              )}
            </p>
            <Facts
              facts={drill.losses
                .toSorted((one, other) => naturally(one.node, other.node))
                .map((loss) => [`Without ${loss.node}`, <StateBadge key={loss.node} displayState={aged(ofVerdict(loss))} />])}
            />
          </Panel>
          {mayRead && (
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
                            {message}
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
          )}
          {mayRead && (
            <Panel title="Standbys">
              <Answered answer={last}>
                {({ report }) => <Standbys rows={report?.takeovers ?? []} isCurrent={drill.losses.length > 0} />}
              </Answered>
            </Panel>
          )}
        </>
      )}
    </>
  );
}
