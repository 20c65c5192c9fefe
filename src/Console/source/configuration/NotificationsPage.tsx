import { NodeDriverService } from "../../generated/microkernel/v1/node_driver_service_pb.js";
import { nodeDrivers } from "../api/clients";
import { wordsFor } from "../api/failures";
import { allOf, type Spec } from "../api/objects";
import { head, isOnline, nodes } from "../api/status";
import { to } from "../app/route";
import { PageHeading, Panel } from "../components/Page";
import type { Action } from "../components/question";
import { count } from "../components/words";
import { create } from "./actions";
import { ObjectTable } from "./ObjectTable";

const testMs = 60_000;

const ways = { mail: "mail", webhook: "webhook", snmp: "SNMP trap", script: "script" };

/** Sends from each node, since any of them may be the one that is left. */
const sendTest = (alerts: readonly string[]): Action => ({
  label: "Send a test message",
  needs: NodeDriverService.method.testAlert,
  question: { title: `Send a test message to ${alerts.join(", ")}?`, text: ["Each node that is online sends one."] },
  run: async () => {
    const online = nodes.value.filter(isOnline);
    const failures = await Promise.all(
      alerts.flatMap((alert) =>
        online.map(async ({ name: node }) => {
          const failure = await nodeDrivers
            .testAlert({ alert, node }, { timeoutMs: testMs })
            .then(({ tests }) => tests[0]?.failure, wordsFor);
          return failure ? `${alert} from ${node}: ${failure}` : "";
        }),
      ),
    );
    const failed = failures.filter(Boolean);
    if (failed.length > 0) throw new Error(`${failed.length} of ${count(failures.length, "message")} not delivered. ${failed.join("; ")}`);
    return `${count(failures.length, "test message")} delivered.`;
  },
});

function targetOf({ mail, webhook, snmp, script }: Spec<"alert">): string {
  if (mail) return `Mail to ${mail.to.join(", ")}`;
  if (webhook) return `Webhook at ${webhook.url || "a secret address"}`;
  return snmp ? `SNMP trap to ${snmp.server}` : `Script ${script?.path}`;
}

export const NotificationsPage = () => (
  <>
    <PageHeading
      title="Notifications"
      offers={Object.entries(ways).flatMap(([way, words]) => create(`New ${words}`, to("new", "Alert", way)))}
    >
      The recipients that are notified of incidents.
    </PageHeading>
    {head.value?.problems
      .filter(({ code }) => code === "MK-ALERT")
      .map(({ message }) => (
        <p key={message} class="banner uneasy">
          {message}
        </p>
      ))}
    <Panel title="All receivers" look="bare">
      <ObjectTable
        rows={allOf("alert")}
        empty="Nobody is notified."
        offers={(rows) => [sendTest(rows.map(({ name }) => name))]}
        columns={[
          { title: "Sent as", cell: ({ spec }) => targetOf(spec) },
          {
            title: "For",
            minor: true,
            cell: ({ spec }) => (spec.script ? "each event" : spec.criticalOnly ? "critical incidents" : "warnings and critical incidents"),
          },
        ]}
      />
    </Panel>
  </>
);
