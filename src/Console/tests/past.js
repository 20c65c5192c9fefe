// A month of a small cluster, as its journals have it: quiet days, a failed service, and a node that lost its power.
import { timestampFromMs } from "@bufbuild/protobuf/wkt";
import { HistoryKind } from "../generated/microkernel/v1/history_service_pb.js";
import { Severity } from "../generated/microkernel/v1/event_pb.js";
import { NotificationState } from "../generated/microkernel/v1/notification_pb.js";

const dayMs = 86_400_000;

export const record = (at, node, kind, value) => ({
  node,
  sequence: BigInt(Math.round(at * 1000)),
  time: timestampFromMs(at),
  content: { case: kind, value },
});

export const event = (at, node, code, severity, kind, name, message, facts = {}) =>
  record(at, node, "event", {
    sequence: BigInt(Math.round(at)),
    time: timestampFromMs(at),
    node,
    code,
    severity,
    about: { kind, name },
    message,
    facts,
  });

/** The events of an operation and the record of what its agent printed. */
export function operation(at, node, resource, name, took, { why = "it should be running and is not", failure = "", output = "" } = {}) {
  const facts = { operation: name, duration_ms: `${took}` };
  return [
    event(at, node, "OperationStarted", Severity.INFO, "Resource", resource, `${name} ${resource}: ${why}`, { operation: name }),
    record(at + took, node, "operation", {
      resource,
      agent: "ocf:heartbeat:Dummy",
      operation: name,
      started: timestampFromMs(at),
      took: { nanos: took * 1e6 },
      timeout: { seconds: 20n },
      outcome: failure ? "failed" : "ok",
      exitCode: failure ? 1 : 0,
      reason: failure,
      output,
    }),
    failure
      ? event(
          at + took + 1,
          node,
          "OperationFailed",
          Severity.WARNING,
          "Resource",
          resource,
          `${name} ${resource} failed after ${took} ms: ${failure}`,
          facts,
        )
      : event(
          at + took + 1,
          node,
          "OperationSucceeded",
          Severity.INFO,
          "Resource",
          resource,
          `${name} ${resource} succeeded in ${took} ms`,
          facts,
        ),
  ];
}

/** vapp1 loses its power; vapp2 takes over. */
export const failover = (at) => [
  event(at + 520, "vapp2", "NodeSilent", Severity.WARNING, "Node", "vapp1", "vapp1 is silent on every ring (last heard 520 ms ago)", {
    silence_ms: "520",
  }),
  event(
    at + 521,
    "vapp2",
    "NodeLost",
    Severity.CRITICAL,
    "Node",
    "vapp1",
    "vapp1 is lost and may still run anything: no heartbeat arrives on any ring",
  ),
  event(at + 540, "vapp2", "FencingStarted", Severity.WARNING, "Node", "vapp1", "fencing vapp1: it is lost"),
  event(at + 1_840, "vapp2", "FencingSucceeded", Severity.WARNING, "Node", "vapp1", "vapp1 is verified off by bmc1 after 1300 ms", {
    device: "bmc1",
    duration_ms: "1300",
  }),
  ...operation(at + 1_900, "vapp2", "db", "promote", 240, { why: "it is the best to promote" }),
  ...operation(at + 2_160, "vapp2", "shop-ip", "start", 84, {
    why: "it ran on vapp1, which is fenced",
    output: "INFO: Adding inet address 10.1.4.150/24 to device eth0",
  }),
  ...operation(at + 2_260, "vapp2", "shop-web", "start", 610, {
    why: "it ran on vapp1, which is fenced",
    output: "nginx: configuration file /etc/nginx/nginx.conf test is successful",
  }),
];

/** That failover as the cluster reports it; with `down`, one more resource has not come back. */
export const reported = (at, down) => ({
  id: `${at}`,
  incident: `${at}`,
  state: down ? NotificationState.OPEN : NotificationState.OVER,
  severity: Severity.CRITICAL,
  began: timestampFromMs(at + 520),
  about: { kind: "Node", name: "vapp1" },
  title: "vapp1 was fenced",
  effect: down ? `${down} DOWN` : "3 resources back after 2.9 s",
  outages: [
    ...["db", "shop-ip", "shop-web"].map((resource) => ({ resource, node: "vapp2", until: timestampFromMs(at + 2_871) })),
    ...(down ? [{ resource: down }] : []),
  ],
});

/** A plan that leaves resources without a node. */
export const planWithout = (at, ...resources) =>
  record(at, "vapp2", "plan", {
    plan: {
      notices: resources.map((resource) => ({
        blocked: true,
        code: "no-node",
        resource,
        message: `${resource} runs nowhere: it is banned from vapp2`,
      })),
    },
  });

/** The month up to now, in the order of time. */
export function month(now = Date.now()) {
  const quiet = Array.from({ length: 30 }, (_, day) => now - (30 - day) * dayMs + 3_600_000).flatMap((at, day) => [
    event(at, "vapp2", "LeaderElected", Severity.INFO, "Cluster", "cluster", `vapp2 leads in term ${day + 2}`),
    ...(day % 4 === 1 ? operation(at + 7_200_000, "vapp1", "old-mail", "stop", 120, { why: "it is not to run" }) : []),
    ...(day % 7 === 2 ? [event(at + 9_000_000, "vapp1", "RingProblem", Severity.WARNING, "Ring", "hb0", "vapp2 is not heard on hb0")] : []),
  ]);
  return [
    ...quiet,
    ...failover(now - 12 * dayMs),
    ...failover(now - 9_000_000),
    event(
      now - 5_000_000,
      "vapp2",
      "MonitorFailed",
      Severity.WARNING,
      "Resource",
      "shop-web",
      "monitor of shop-web failed: nginx is not running",
    ),
    ...operation(now - 4_999_900, "vapp2", "shop-web", "stop", 35, { why: "it failed and is restarted" }),
    ...operation(now - 4_999_700, "vapp2", "shop-web", "start", 580, { why: "it was stopped to be started again" }),
    record(now - 3_000_000, "vapp2", "change", {
      who: "anna",
      origin: "10.1.4.7",
      outcome: "OK",
      action: "microkernel.v1.ObjectService/Apply",
      target: "Resource/shop-ip",
      changes: [
        {
          old: {
            metadata: { name: "shop-ip" },
            spec: { case: "resource", value: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: "10.1.4.150" } } },
          },
          new: {
            metadata: { name: "shop-ip" },
            spec: {
              case: "resource",
              value: { agent: "ocf:heartbeat:IPaddr2", stickiness: 200, parameters: { ip: "10.1.4.150", cidr_netmask: "24" } },
            },
          },
        },
      ],
    }),
    record(now - 2_999_000, "vapp2", "plan", {
      version: "0.1.0",
      plan: {
        actions: [
          { id: 1, operation: "stop", resource: "shop-web", node: "vapp2", reason: "it needs shop-ip, which is restarted (group shop)" },
          { id: 2, operation: "start", resource: "shop-web", node: "vapp2", after: [1], reason: "it was stopped to be started again" },
        ],
      },
    }),
    ...operation(now - 2_998_000, "vapp2", "shop-web", "start", 31, {
      failure: "the configuration has an error",
      output: 'nginx: [emerg] unknown directive "lisen" in /etc/nginx/sites-enabled/shop:4',
    }),
  ].sort((one, other) => (one.sequence < other.sequence ? -1 : 1));
}

const kinds = {
  [HistoryKind.EVENT]: "event",
  [HistoryKind.OPERATION]: "operation",
  [HistoryKind.CHANGE]: "change",
  [HistoryKind.PLAN]: "plan",
};
const msOf = (time) => Number(time.seconds) * 1000 + time.nanos / 1e6;

/** Answers as the core does. */
export function recall(records, { since, until, kind, node, resource, recordedBy, newestFirst, limit, details }) {
  const about = ({ content: { value } }) => value.about?.name ?? value.resource ?? value.target?.split("/").at(-1);
  const found = records
    .filter(
      (one) =>
        (!since || msOf(one.time) >= msOf(since)) &&
        (!until || msOf(one.time) < msOf(until)) &&
        (!kind || one.content.case === kinds[kind]) &&
        (!node || one.node === node || about(one) === node) &&
        (!resource || about(one) === resource) &&
        (!recordedBy || one.node === recordedBy),
    )
    .map((one) =>
      details || one.content.case !== "operation"
        ? one
        : { ...one, content: { case: "operation", value: { ...one.content.value, output: one.content.value.output.split("\n").at(-1) } } },
    );
  if (newestFirst) found.reverse();
  return limit ? found.slice(0, limit) : found;
}
