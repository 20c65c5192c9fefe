using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Fields.Effect;

namespace Simulation.Cluster.Fields;

/// <summary>The fields of the Cluster. Of nodes that are equally good, the first is taken.</summary>
internal static class ClusterEffects
{
    private const string OnN1 =
        "Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n1, score: 10";
    private const string Two = $"Resource a; Resource b; {OnN1}";
    private const string Unmet = "Node n4; FencingLevel n4 = node: n4, level: 1, devices: [{ device: power }]";

    public static IEnumerable<Effect> All => [.. Failures, .. Heartbeats, .. Operations, .. Placement];

    private static Effect[] Failures =>
    [
        new(
            "Cluster.noQuorumPolicy",
            "Cluster cluster = noQuorumPolicy: $, quorumLossTimeout: 2s; Resource a; Resource p = clone: { promotable: {} }; Location a = resource: a, node: n1, score: 10",
            s => s.LeaveAlone().Wait(10).Places,
            ("~", "nothing"), ("Stop", "nothing"), ("Freeze", "a@n1 p@n1*"), ("Ignore", "a@n1 p@n1*"),
            ("Demote", "p@n1"), ("Fence", "nothing")),
        new("Cluster.noQuorumPolicy", "Cluster cluster = noQuorumPolicy: $; Resource a", s =>
            $"boot {s.LeaveAlone().Wait(60)["n1"].Boots}",
            ("Stop", "boot 1"), ("Fence", "boot 2")) { Hazards = Hazards.Watchdog },
        new("Cluster.quorumLossTimeout", "Cluster cluster = quorumLossTimeout: $; Resource a", s => s.LeaveAlone()
            .Wait(10).Places, ("~", "a@n1"), ("3s", "nothing")),
        new("Cluster.fencingEnabled", "Cluster cluster = fencingEnabled: $; Resource a", s =>
            $"{s.Break("n1").Wait(8).Fencings}; {s.Places}",
            ("~", "power n1; a@n2"), ("false", "nothing; nothing")),
        new("Cluster.postJoinDelay", $"Cluster cluster = postJoinDelay: $; {Unmet}", s =>
            s.Wait(15).Fencings, ("~", "power n4"), ("2m", "nothing")),
        new("Cluster.startupFencing", $"Cluster cluster = startupFencing: $; {Unmet}; Resource a", s =>
            $"{s.Wait(15).Fencings}; {s.Places}",
            ("~", "power n4; a@n1"), ("false", "nothing; a@n1")),
        new("Cluster.coreTimeout", "Cluster cluster = coreTimeout: $",
            s => s.Lead("n1").Do(() => s["n3"].IsCoreBroken = true).Do(s["n3"].KillCore).Wait(15).Off, ("~", "nothing"),
            ("5s", "n3")),
        new("Cluster.concurrentFencing", "Cluster cluster = concurrentFencing: $", s => s.Lead("n1").Break("n4")
            .Break("n5").Wait(8).Fencings,
            ("~", "power n4 + power n5"), ("false", "power n4, power n5")) { Hosts = 5 },
        new("Cluster.priorityFencingDelay", "Cluster cluster = gracePeriod: 0s, priorityFencingDelay: $; Resource a",
            s => s.Wait(10).Hang("n1").Wait(28).Fencings,
            ("~", "power n1"), ("30s", "nothing")) { Hosts = 2 },
        new("Cluster.waitForAll", "Cluster cluster = waitForAll: $; Resource a",
            s => s.Break("n1").LeaveAlone().Do(() => s.Script.Repair(s["n1"])).Do(() => s.Script.Repair(s["n2"]))
                .Wait(25).Places,
            ("~", "a@n1"), ("true", "nothing")),
        new(
            "Cluster.startFailureIsFatal",
            "Cluster cluster = startFailureIsFatal: $; Resource a; Location b = resource: a, node: n2, score: -500; "
                + "Location c = resource: a, node: n3, score: -500",
            s => s.Wait(20).Places, ("~", "a@n1"),
            ("true", "nothing")) { Before = s => s.Fail(ResourceAction.Start, "a", "n1") },
        new("Cluster.shutdownLock", "Cluster cluster = shutdownLock: $; Resource a", s =>
            s.Then("Node n1 = leave: true", force: true).Places, ("~", "a@n2"), ("true", "nothing")),
        new("Cluster.shutdownLockLimit", "Cluster cluster = shutdownLock: true, shutdownLockLimit: $; Resource a",
            s => s.Then("Node n1 = leave: true", force: true).Wait(10).Places, ("~", "nothing"), ("5s", "a@n2")),
    ];

    /// <summary>What the driver does with its settings is shown by the tests of the heartbeat driver.</summary>
    private static Effect[] Heartbeats =>
    [
        new("Cluster.heartbeatInterval", "Cluster cluster = heartbeatInterval: $", s =>
            $"{s.Heartbeats.Interval.ToTimeSpan().TotalMilliseconds}",
            ("~", "100"), ("50ms", "50")),
        new("Cluster.heartbeatTimeout", "Cluster cluster = heartbeatTimeout: $", s => s.Lead("n1").Break("n3")
            .Wait(5).Fencings, ("~", "power n3"), ("20s", "nothing")),
        new("Cluster.gracePeriod", "Cluster cluster = gracePeriod: $",
            s => s.Lead("n1").Mark().Do(() => s.Script.Isolate(s["n3"])).Wait(4).Fencings,
            ("~", "nothing"), ("1s", "power n3")),
        new("Cluster.ringMode", "Cluster cluster = ringMode: $", s =>
            $"{s.Heartbeats.RingMode}", ("~", "Active"), ("Active", "Active"), ("Passive", "Passive")),
        new("Cluster.heartbeatKeySerial", "Cluster cluster = heartbeatKeySerial: $", Keys, ("~", "1"), ("1", "2")),
        new("Cluster.heartbeatKeyLifetime", "Cluster cluster = heartbeatKeyLifetime: $", s =>
            Keys(s.Wait(95)), ("~", "1"), ("1m", "2")),
    ];

    private static Effect[] Operations =>
    [
        new(
            "Cluster.maintenance", "Cluster cluster = maintenance: $; Resource a", Places, ("~", "a@n1"),
            ("true", "nothing")),
        new(
            "Cluster.stopAllResources", "Cluster cluster = stopAllResources: $", Places, ("~", "a@n1"),
            ("true", "nothing")) { Before = s => s.Then("Resource a") },
        new("Cluster.stopOrphans", "Cluster cluster = stopOrphans: $; Resource a", s => s.Delete("a")
            .Rest().Places, ("~", "nothing"), ("false", "a@n1")),
        new("Cluster.operationTimeout", "Cluster cluster = operationTimeout: $; Resource a", s =>
            s.Wait(5).Places, ("~", "a@n1"), ("2s", "nothing"))
        {
            Before = s => s.Bench.Milliseconds = request => request.Action == ResourceAction.Start ? 3000 : null,
        },
        new("Cluster.monitorInterval", "Cluster cluster = monitorInterval: $; Resource a",
            s => $"{s.Mark().Wait(20).Calls.Count(call => AgentPrograms.Recurs(call.Request))}", ("~", "2"),
            ("2s", "10")),
        new(
            "Cluster.batchLimit", $"Cluster cluster = batchLimit: $; {Two}", Actions, ("~", "start a@n1 + start b@n1"),
            ("1", "start a@n1, start b@n1")),
        new(
            "Cluster.nodeActionLimit", $"Cluster cluster = nodeActionLimit: $; {Two}",
            s => s.Actions is "start a@n1, start b@n1" or "start b@n1, start a@n1" ? "in turn" : s.Actions,
            ("~", "start a@n1 + start b@n1"), ("1", "in turn")),
        new(
            "Cluster.migrationLimit",
            $"Cluster cluster = migrationLimit: $; Resource a = allowMigrate: true; Resource b = allowMigrate: true; {OnN1}",
            s => s.Then("Node n1 = standby: true").Actions.Contains(
                "migrateto a@n1 + migrateto b@n1", StringComparison.Ordinal) ? "together" : "in turn",
            ("~", "together"), ("1", "in turn")),
    ];

    private static Effect[] Placement =>
    [
        new("Cluster.stickiness", "Cluster cluster = stickiness: $; Resource a", s => s.Then(
            "Location a = resource: a, node: n2, score: 50").Places, ("~", "a@n1"), ("0", "a@n2")),
        new(
            "Cluster.symmetric",
            "Cluster cluster = symmetric: $; Resource a; Resource b; Location a = resource: a, node: n2, score: 1",
            Places,
            ("~", "a@n2 b@n1"), ("false", "a@n2")),
        new("Cluster.placementStrategy", """
            Cluster cluster = placementStrategy: $; Node n1 = utilization: { cpu: 1 }; Node n2 = utilization: { cpu: 4 }; Node n3 = utilization: { cpu: 9 };
            Resource a = utilization: { cpu: 2 }; Resource b = utilization: { cpu: 2 }
            """, Places,
            ("~", "a@n2 b@n3"), ("None", "a@n1 b@n2"), ("Utilization", "a@n2 b@n3"), ("Balanced", "a@n3 b@n3"),
            ("Minimal", "a@n2 b@n2")),
        new(
            "Cluster.nodeHealthStrategy",
            $"Cluster cluster = nodeHealthStrategy: $, nodeHealthScores: {{ yellow: -5 }}; {Colours}; Resource a = clone: {{}}",
            Places,
            ("~", "a@n1 a@n2 a@n3"), ("None", "a@n1 a@n2 a@n3"), ("MigrateOnRed", "a@n2 a@n3"), ("OnlyGreen", "a@n3"),
            ("Progressive", "a@n3"),
            ("Custom", "a@n1 a@n2 a@n3")),
        new("Cluster.nodeHealthStrategy", $$"""
            Cluster cluster = nodeHealthStrategy: $, nodeHealthScores: { yellow: 5 }; {{Colours}}; Resource a;
            Location a = resource: a, rules: [{ scoreAttribute: '#health-disk', when: { terms: [{ attribute: { attribute: '#uname', comparison: Defined } }] } }]
            """, Places, ("None", "a@n1"), ("Custom", "a@n2")),
        Health("base", "yellow: -5, base: $", ("~", "a@n3"), ("10", "a@n2 a@n3")),
        Health("green", "green: $", ("~", "a@n2 a@n3"), ("-1", "a@n2")),
        Health("yellow", "yellow: $", ("~", "a@n2 a@n3"), ("-1", "a@n3")),
        Health("red", "red: $", ("~", "a@n2 a@n3"), ("0", "a@n1 a@n2 a@n3")),
    ];

    private static string Colours =>
        "Node n1 = attributes: { '#health-disk': red }; Node n2 = attributes: { '#health-disk': yellow }; Node n3 = attributes: { '#health-disk': green }";

    private static Effect Health(string field, string scores, params (string, string)[] rows) => new(
        $"Cluster.nodeHealthScores.{field}",
        $"Cluster cluster = nodeHealthStrategy: Progressive, nodeHealthScores: {{ {scores} }}; {Colours}; Resource a = clone: {{}}",
        Places, rows);

    private static string Keys(Stage stage) => string.Join(' ', stage.Wait(3).Heartbeats.Keys.Select(key => key.Id));
}
