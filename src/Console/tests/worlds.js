// Clusters to look at.
import { timestampNow, timestampFromMs } from "@bufbuild/protobuf/wkt";
import { AgentParameterType } from "../generated/microkernel/v1/agent_pb.js";
import { DrillAssurance, DrillVerdict, DrillWeight } from "../generated/microkernel/v1/drill_pb.js";
import { Severity } from "../generated/microkernel/v1/event_pb.js";
import { Availability } from "../generated/microkernel/v1/health_pb.js";
import { Advice, DriverState, NodeState, RunState } from "../generated/microkernel/v1/status_pb.js";
import { failover, month, planWithout, reported } from "./past.js";

const before = (seconds) => timestampFromMs(Date.now() - 1000 * seconds);

export const node = (name, more = {}) => ({
  name,
  state: NodeState.ONLINE,
  verdict: { availability: more.state === NodeState.OFFLINE ? Availability.DOWN : Availability.AVAILABLE },
  since: before(86_400),
  version: "0.1.0",
  addresses: [`${name}.test:7400`],
  drivers: ["fencing", "heartbeat", "ocf"].map((driver) => ({
    name: driver,
    instanceId: `${name}-${driver}`,
    state: DriverState.ACTIVE,
    version: "0.1.0",
    capabilities: { ocf: ["resources"], fencing: ["fencing"] }[driver] ?? [],
  })),
  ...more,
});

export const resource = (name, on, more = {}) => ({
  name,
  agent: "ocf:heartbeat:Dummy",
  managed: true,
  since: before(7_200),
  state: on.length > 0 ? RunState.STARTED : RunState.STOPPED,
  verdict: {
    availability: more.disabled
      ? Availability.STOPPED
      : on.length === 0 || more.state === RunState.FAILED
        ? Availability.DOWN
        : Availability.AVAILABLE,
  },
  nodes: on,
  instances: on.map((place) => ({ name, node: place, state: RunState.STARTED })),
  ...more,
});

export const object = (name, kind, value, metadata = {}) => ({ metadata: { name, ...metadata }, spec: { case: kind, value } });

/** Makes the first answer of WatchStatus. */
export function status(nodes, resources, more = {}) {
  for (const problem of more.problems ?? []) problem.cause ??= problem.message;
  return {
    status: {
      cluster: "office",
      node: nodes[0].name,
      quorate: true,
      leader: nodes[0].name,
      term: 7n,
      voters: nodes.length,
      quorum: Math.floor(nodes.length / 2) + 1,
      time: timestampNow(),
      health: more.problems?.[0] ?? { severity: Severity.INFO, allWell: true, headline: "All is well" },
      ...more,
    },
    nodes,
    resources,
    nodeNames: { names: nodes.map(({ name }) => name) },
    resourceNames: { names: resources.map(({ name }) => name) },
  };
}

/** Two hosts and a witness, a shop, a database with a replica, and some troubles. */
export function office() {
  const now = Date.now();
  const failure = {
    node: "vapp2",
    count: 3,
    operation: "start",
    reason: "the configuration has an error",
    exitCode: 6,
    time: before(300),
    output: 'nginx: [emerg] unknown directive "lisen" in /etc/nginx/sites-enabled/shop:4\nnginx: configuration test failed',
  };
  const nodes = [node("vapp1", { leader: true }), node("vapp2"), node("witness", { witness: true })];
  const resources = [
    resource("db", ["vapp1", "vapp2"], {
      cloned: true,
      agent: "ocf:heartbeat:pgsql",
      instances: [
        { name: "db", node: "vapp1", state: RunState.STARTED, promoted: true },
        { name: "db", node: "vapp2", state: RunState.STARTED, progress: { percent: 62, activity: "resync, 5m left" } },
      ],
    }),
    resource("shop-ip", ["vapp1"], { group: "shop", agent: "ocf:heartbeat:IPaddr2" }),
    resource("shop-web", [], {
      group: "shop",
      agent: "systemd:nginx",
      state: RunState.FAILED,
      reason: failure.reason,
      failures: [failure],
      since: before(300),
    }),
    resource("old-mail", [], { disabled: true, agent: "lsb:postfix" }),
  ];
  const problems = [
    {
      code: "MK-RESOURCE-FAILED",
      advice: [Advice.CLEAN_UP],
      headline: "shop-web has failed",
      severity: Severity.CRITICAL,
      about: { kind: "Resource", name: "shop-web" },
      message: "shop-web failed on vapp2: the configuration has an error",
      remedy: "Fix the cause, then: mkctl cleanup shop-web",
    },
    {
      code: "MK-FENCE-DEVICE-SLOW",
      headline: "Fence device bmc is slow",
      severity: Severity.WARNING,
      about: { kind: "FenceDevice", name: "bmc" },
      message: "Fence device bmc took 18.2 s to answer a check; fencing has 60 s.",
      remedy: "Set its timeout to at least 73s, or find out why it is slow.",
    },
  ];
  return {
    status: status(nodes, resources, {
      problems,
      fenceDevices: [{ name: "bmc", took: { seconds: 18n }, lastAnswer: before(20) }],
      rings: [{ name: "hb0", peers: [{ node: "vapp2", heard: true, address: "10.20.1.2", roundTrip: { nanos: 1e6 } }] }],
      drill: {
        verdict: DrillVerdict.FAILS,
        assurance: DrillAssurance.WOULD_FAIL,
        summary: "would not survive the loss of vapp1",
        time: before(90),
        losses: [{ node: "vapp1", verdict: DrillVerdict.FAILS, assurance: DrillAssurance.WOULD_FAIL }],
      },
    }),
    drill: {
      takeovers: [
        { resource: "shop-web", lost: "vapp1", node: "vapp2", assurance: DrillAssurance.WOULD_FAIL },
        { resource: "shop-db", lost: "vapp1", node: "vapp2", assurance: DrillAssurance.NO_OBSTACLE_FOUND, notChecked: ["a real start"] },
        { resource: "shop-ip", lost: "vapp1", node: "vapp2", assurance: DrillAssurance.PROVEN, lastRan: before(250) },
      ],
      findings: [{ weight: DrillWeight.OBSTACLE, message: "shop-web has failed on vapp2", remedy: "Fix the cause.", losses: ["vapp1"] }],
    },
    tokens: [{ id: "a1", name: "grafana", role: "viewer", notAfter: before(-86_400), createdBy: "anna" }],
    fencings: [
      {
        node: "vapp1",
        reason: "it is lost",
        began: before(9_000),
        took: { seconds: 1n },
        verifiedOff: true,
        shots: [{ device: "bmc", succeeded: true }],
      },
    ],
    objects: [
      { metadata: { name: "db" }, spec: { case: "resource", value: { agent: "ocf:heartbeat:pgsql", clone: { promotable: {} } } } },
      { metadata: { name: "shop" }, spec: { case: "group", value: { members: ["shop-ip", "shop-web"] } } },
      {
        metadata: { name: "shop-ip" },
        spec: { case: "resource", value: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: "10.1.4.150", cidr_netmask: "24" } } },
      },
      { metadata: { name: "shop-web", labels: { tier: "web" } }, spec: { case: "resource", value: { agent: "systemd:nginx" } } },
      { metadata: { name: "db-first" }, spec: { case: "order", value: { first: "db", then: "shop" } } },
      { metadata: { name: "shop-home" }, spec: { case: "location", value: { resource: "shop", node: "vapp1", score: 200 } } },
      object("old-mail", "resource", { agent: "lsb:postfix", targetRole: 2 }),
      ...nodes.map(({ name }) => object(name, "node", {})),
      object("hb0", "ring", {
        addresses: [
          { node: "vapp1", address: "10.20.1.1" },
          { node: "vapp2", address: "10.20.1.2" },
        ],
      }),
      object("bmc", "secret", { values: { password: "" } }),
      object("bmc", "fenceDevice", {
        agent: "fence_ipmilan",
        parameters: { ip: "10.0.9.1" },
        secretParameters: { password: { secret: "bmc", key: "password" } },
      }),
      ...["vapp1", "vapp2"].map((name) => object(`${name}-1`, "fencingLevel", { node: name, level: 1, devices: [{ device: "bmc" }] })),
      object("ops", "alert", { mail: { server: "mail.test", from: "ha@example.org", to: ["ops@example.org"] } }),
    ],
    history: month(now),
    incidents: [reported(now - 9_000_000), reported(now - 12 * 86_400_000)],
    agents: {
      "ocf:heartbeat:IPaddr2": {
        summary: "Manages an address.",
        parameters: [
          { name: "ip", summary: "The address.", required: true },
          { name: "cidr_netmask", summary: "Length of its network.", type: AgentParameterType.INTEGER },
          { name: "nic", summary: "Interface that it is put on." },
          { name: "lvs_support", summary: "For load balancers.", type: AgentParameterType.BOOLEAN },
        ],
      },
      "ocf:heartbeat:Dummy": { summary: "Does nothing." },
      "ocf:heartbeat:Filesystem": { summary: "Mounts a file system." },
      "systemd:nginx": { summary: "A web server." },
      ...founded().agents,
    },
    plan: {
      actions: [
        { id: 1, operation: "fence", node: "vapp1", reason: "it is lost" },
        { id: 2, operation: "promote", resource: "db", node: "vapp2", after: [1] },
        { id: 3, operation: "start", resource: "shop-ip", node: "vapp2", after: [1, 2] },
        { id: 4, operation: "start", resource: "shop-web", node: "vapp2", after: [3] },
      ],
      placements: [{ resource: "shop-ip", node: "vapp2", reason: "vapp1 is lost" }],
      explanations: [
        {
          placement: { resource: "shop-ip", node: "vapp1", reason: "it has the highest score" },
          nodes: [
            {
              node: "vapp1",
              score: 300,
              parts: [
                { score: 200, reason: "Location shop-home" },
                { score: 100, reason: "it runs there (stickiness)" },
              ],
            },
            { node: "vapp2", score: 0 },
          ],
        },
      ],
    },
  };
}

/** One host, just founded. */
export function founded() {
  const problems = [
    {
      code: "MK-NO-FENCING",
      headline: "vapp1 cannot be fenced",
      severity: Severity.WARNING,
      about: { kind: "Node", name: "vapp1" },
      message: "vapp1 cannot be fenced: no FencingLevel is declared for it.",
      remedy: "Declare one: otherwise what it runs is not recovered when it is lost.",
    },
  ];
  return {
    status: status([node("vapp1", { leader: true })], [], { problems }),
    objects: [{ metadata: { name: "vapp1" }, spec: { case: "node", value: {} } }],
    agents: {
      "fence:fence_ipmilan": {
        summary: "Fence agent for IPMI",
        parameters: [
          { name: "action", required: true, defaultValue: "reboot" },
          { name: "cipher", summary: "Ciphersuite" },
          { name: "password", summary: "Login password", secret: true },
          { name: "ip", summary: "Address of the device" },
          { name: "username", summary: "Login name" },
        ],
      },
    },
  };
}

const spread = (name, agent, on, more = {}) => resource(name, on, { agent, cloned: true, ...more });
const declare = (name, agent, parameters, more = {}) => ({
  metadata: { name },
  spec: { case: "resource", value: { agent, parameters, ...more } },
});

/** Two hosts with disks of every kind, one in a split brain, a bond that has lost a link, and guests, one on its way. */
export function storage() {
  const drivers = ["bonding", "drbd", "iscsi", "multipath", "xen"].map((name) => ({
    name,
    instanceId: name,
    state: DriverState.ACTIVE,
    capabilities: ["resources"],
  }));
  const room = { "xen-memory-total": "65536", "xen-cpus": "16" };
  const nodes = [
    node("vapp1", {
      leader: true,
      drivers,
      attributes: { ...room, "links-bond0": "2", "xen-memory-free": "20480", "xen-vcpus-used": "12" },
    }),
    node("vapp2", { drivers, attributes: { ...room, "links-bond0": "1", "xen-memory-free": "49152", "xen-vcpus-used": "4" } }),
  ];
  const both = ["vapp1", "vapp2"];
  const copies = (first, second) => both.map((on, index) => ({ node: on, state: RunState.STARTED, ...[first, second][index] }));
  const resources = [
    spread("bond0", "bonding:bond", both),
    spread("data", "drbd:resource", both, {
      instances: copies({ name: "data", promoted: true, promotionScore: 1000 }, { name: "data", promotionScore: 1000 }),
    }),
    resource("mail", ["vapp1"], {
      agent: "xen:domain",
      state: RunState.MIGRATING,
      instances: [{ name: "mail", node: "vapp1", state: RunState.MIGRATING, migratingTo: "vapp2" }],
    }),
    resource("san", ["vapp1"], { agent: "iscsi:target" }),
    spread("san-disk", "multipath:map", both),
    spread("san-login", "iscsi:session", both),
    spread("vm", "drbd:resource", both, {
      instances: copies(
        { name: "vm", promoted: true, promotionScore: 10_000 },
        { name: "vm", progress: { percent: 62, activity: "resync, 5m left" } },
      ),
    }),
    resource("web", ["vapp2"], { agent: "xen:domain" }),
  ];
  const split =
    "data: split brain: vapp1 and vapp2 were both written while apart, and no longer talk. Compare the data, then say whose is kept";
  return {
    status: status(nodes, resources, {
      problems: [
        {
          code: "MK-DRBD-SPLIT-BRAIN",
          severity: Severity.CRITICAL,
          about: { kind: "Resource", name: "data" },
          headline: "data has a split brain",
          message: split,
        },
      ],
      transition: { id: 1n, done: 1, total: 3, running: ["migrate_to mail"], since: before(12) },
    }),
    objects: [
      declare("bond0", "bonding:bond", { ports: "eth0,eth1", mode: "active-backup" }),
      declare("data", "drbd:resource", {}, { clone: { promotable: {} } }),
      declare("vm", "drbd:resource", {}, { clone: { promotable: {} } }),
      declare("mail", "xen:domain", { config: "/etc/xen/mail" }, { allowMigrate: true }),
      declare("web", "xen:domain", { config: "/etc/xen/web" }),
      declare("san", "iscsi:target", { iqn: "iqn.2026-01.org.example:san", "lun.1.device": "/dev/drbd2" }),
      declare("san-disk", "multipath:map", { wwid: "3600140512345678", "paths-min": "2" }),
      declare("san-login", "iscsi:session", { target: "iqn.2026-01.org.example:disk", portals: "10.0.0.1,10.0.1.1" }),
      { metadata: { name: "files-with-data" }, spec: { case: "colocation", value: { resource: "files", with: "data", score: 1_000_000 } } },
    ],
  };
}

/** Two hosts and a witness with 150 resources, payroll among them; all is well. */
export function busy() {
  const nodes = [node("vapp1", { leader: true }), node("vapp2"), node("witness", { witness: true })];
  const names = ["payroll", ...Array.from({ length: 149 }, (_, index) => `web${index + 1}`)].sort();
  const resources = names.map((name, index) => resource(name, [index % 2 === 0 ? "vapp1" : "vapp2"]));
  return {
    status: status(nodes, resources, {
      fenceDevices: [{ name: "bmc", took: { seconds: 1n } }],
      drill: {
        verdict: DrillVerdict.SURVIVES,
        assurance: DrillAssurance.NO_OBSTACLE_FOUND,
        summary: "no obstacle found for the loss of any host",
        time: before(250),
      },
    }),
    objects: [
      ...names.map((name) => object(name, "resource", { agent: "ocf:heartbeat:Dummy" })),
      ...office().objects.filter(({ spec }) => ["node", "fencingLevel"].includes(spec.case)),
    ],
  };
}

/** The same after vapp1 was lost: payroll found no other node, and twelve others have failed since. */
export function crisis() {
  const world = busy();
  const at = Date.now() - 600_000;
  const failure = { node: "vapp2", count: 1, operation: "start", reason: "failed (OCF_ERR_GENERIC)", time: before(60) };
  const resources = world.status.resources.map(({ name }, index) =>
    name === "payroll"
      ? resource(name, [], { reason: "payroll runs nowhere: it is banned from vapp2" })
      : resource(
          name,
          ["vapp2"],
          index <= 12 && { state: RunState.FAILED, failures: [failure], instances: [{ name, node: "vapp2", state: RunState.FAILED }] },
        ),
  );
  const says = { "MK-RESOURCE-DOWN": "is down", "MK-RESOURCE-FAILED": "has failed", "MK-NODE-OFFLINE": "is offline" };
  const problem = (code, severity, kind, name, message, remedy) => ({
    advice: { "MK-RESOURCE-FAILED": [Advice.CLEAN_UP], "MK-NODE-OFFLINE": [Advice.POWER_ON] }[code] ?? [],
    code,
    severity,
    about: { kind, name },
    message,
    remedy,
    headline: `${name} ${says[code]}`,
    ...(code === "MK-RESOURCE-FAILED" && { commonHeadline: "12 resources have failed", cause: `Start on vapp2: ${failure.reason}` }),
  });
  const problems = [
    problem(
      "MK-RESOURCE-DOWN",
      Severity.CRITICAL,
      "Resource",
      "payroll",
      "payroll is down: it is banned from vapp2.",
      "To see why no node can run it: mkctl why payroll",
    ),
    ...resources
      .filter(({ failures }) => failures)
      .map(({ name }) =>
        problem(
          "MK-RESOURCE-FAILED",
          Severity.CRITICAL,
          "Resource",
          name,
          `${name} failed on vapp2: ${failure.reason}`,
          `Fix the cause, then: mkctl cleanup ${name}`,
        ),
      ),
    problem(
      "MK-NODE-OFFLINE",
      Severity.WARNING,
      "Node",
      "vapp1",
      "vapp1 is offline: it was fenced by bmc.",
      "Find out why it was lost, then power it on; it joins by itself.",
    ),
  ];
  const nodes = [
    node("vapp1", { state: NodeState.OFFLINE, drivers: [] }),
    node("vapp2", { leader: true }),
    node("witness", { witness: true }),
  ];
  const health = { severity: Severity.CRITICAL, headline: "vapp1 is offline, and 13 resources are down" };
  const drill = {
    verdict: DrillVerdict.FAILS,
    assurance: DrillAssurance.WOULD_FAIL,
    summary: "would not survive the loss of vapp2",
    time: before(30),
  };
  return {
    ...world,
    incidents: [reported(at, "payroll")],
    history: [planWithout(at + 530, "payroll"), ...failover(at)],
    status: status(nodes, resources, { ...world.status.status, node: "vapp2", leader: "vapp2", problems, health, drill }),
  };
}

/** 64 nodes and 1,000 resources in groups of five. */
export function large() {
  const nodes = Array.from({ length: 64 }, (_, index) => node(`node${String(index + 1).padStart(2, "0")}`, { leader: index === 0 }));
  const resources = Array.from({ length: 1000 }, (_, index) => {
    const group = `service${String(Math.floor(index / 5)).padStart(3, "0")}`;
    return resource(`${group}-part${index % 5}`, [nodes[Math.floor(index / 5) % 64].name], { group });
  });
  return { status: status(nodes, resources) };
}
