using Microkernel.Driver.V1;
using static Simulation.Cluster.Fields.Effect;

namespace Simulation.Cluster.Fields;

/// <summary>The fields of Resources, Groups and Secrets, but for operations and clones.</summary>
internal static class ResourceEffects
{
    private const string RoomForOne = "Node n1 = utilization: { cpu: 1 }; Resource a = utilization: { cpu: 1 }";
    private const string Pair = "Resource a; Resource b";

    public static IEnumerable<Effect> All => [.. Definition, .. Behaviour, .. Groups];

    private static Effect[] Definition =>
    [
        new("Resource.agent", "Resource a = agent: $", s =>
            Start(s).Agent, ("'model:one'", "model:one"), ("'model:two'", "model:two")),
        new("Resource.parameters", "Resource a = parameters: { port: $ }", s =>
            $"{s.Actions}; {Start(s).Parameters["port"]}", ("81", "stop a@n1, start a@n1; 81"),
            ("82", "stop a@n1, start a@n1; 82"))
        {
            Before = s => s.Then("Resource a"),
        },
        new(
            "Resource.secretParameters.key",
            "Secret s = values: { x: first, y: second }; Resource a = secretParameters: { password: { secret: s, key: $ } }",
            Password, ("x", "first"), ("y", "second")),
        new(
            "Secret.values",
            "Secret s = values: { x: $ }; Resource a = secretParameters: { password: { secret: s, key: x } }", Password,
            ("first", "first"), ("second", "second")),
        new("Resource.instanceName", "Resource a = instanceName: $", Places, ("~", "a@n1"), ("b", "b@n1")),
    ];

    private static Effect[] Behaviour =>
    [
        new("Resource.targetRole", "Resource a = targetRole: $, clone: { max: 1, promotable: {} }", Places,
            ("~", "a@n1*"), ("Started", "a@n1*"), ("Stopped", "nothing"), ("Unpromoted", "a@n1"),
            ("Promoted", "a@n1*")),
        new(
            "Resource.managed", "Resource a = managed: $", s => s.Then("Node n1 = standby: true").Places, ("~", "a@n2"),
            ("false", "a@n1")) { Before = s => s.Then("Resource a") },
        new("Resource.maintenance", "Resource a = maintenance: $", s =>
            $"{s.Kill("a", "n1").Places}; {(s.Calls.Any() ? "watched" : "not watched")}",
            ("~", "a@n1; watched"), ("true", "nothing; not watched")) { Before = s => s.Then("Resource a") },
        new("Resource.stickiness", "Resource a = stickiness: $", s => s.Then(
            "Location a = resource: a, node: n2, score: 500").Places, ("~", "a@n2"), ("1000", "a@n1")),
        new(
            "Resource.priority", $"{RoomForOne}; Resource b = utilization: {{ cpu: 1 }}, priority: $", Places,
            ("~", "a@n1"), ("10", "b@n1")),
        new(
            "Resource.utilization", $"{RoomForOne}; Resource b = utilization: $", Places, ("~", "a@n1 b@n2"),
            ("{ cpu: 1 }", "a@n1")),
        new("Resource.migrationThreshold", "Resource a = migrationThreshold: $", s => s.Kill(
            "a", "n1").Places, ("~", "a@n1"), ("1", "a@n2")),
        new(
            "Resource.failureTimeout",
            "Resource a = migrationThreshold: 1, failureTimeout: $; Location a = resource: a, node: n1, score: 500",
            s => s.Kill("a", "n1").Wait(20).Places, ("~", "a@n2"), ("15s", "a@n1")),
        new("Resource.requires", "FenceDevice power = agent: fence_broken; Resource a = requires: $", s => s.Lead("n2")
            .Break("n1").Wait(8).Places,
            ("~", "nothing"), ("Fencing", "nothing"), ("Unfencing", "nothing"), ("Quorum", "a@n2"),
            ("Nothing", "a@n2")),
        new("Resource.requires", "Cluster cluster = quorumLossTimeout: 2s; Resource a = requires: $", s =>
            s.LeaveAlone().Wait(10).Places, ("Quorum", "nothing"), ("Nothing", "a@n1")),
        new("Resource.multipleActive", "Resource a = multipleActive: $", Actions,
            ("~", "stop a@n1 + stop a@n2, start a@n1"), ("StopStart", "stop a@n1 + stop a@n2, start a@n1"),
            ("StopOnly", "stop a@n1 + stop a@n2"), ("Block", "nothing"),
            ("StopUnexpected", "stop a@n2"))
        {
            Before = RunTwice,
        },
        new("Resource.multipleActive", "Resource a = multipleActive: $", s =>
            $"{s.Places}; {s.CleanUp("a").Places}", ("StopOnly", "nothing; a@n1"), ("Block", "a@n1 a@n2; a@n1 a@n2"))
        {
            Before = RunTwice,
        },
        new("Resource.allowMigrate", "Resource a = allowMigrate: $", s => s.Then("Node n1 = standby: true").Actions,
            ("~", "stop a@n1, start a@n2"), ("true", "migrateto a@n1, migratefrom a@n2, stop a@n1")),
        new(
            "Resource.critical",
            "Resource a; Resource b = critical: $, migrationThreshold: 1; Group g = members: [a, b]",
            s => s.Kill("b", "n1").Places,
            ("~", "a@n2 b@n2"), ("false", "a@n1")),
        new(
            "Resource.allowUnhealthyNodes",
            "Cluster cluster = nodeHealthStrategy: MigrateOnRed; Resource a = allowUnhealthyNodes: $",
            s => s.Then("Node n1 = attributes: { '#health-disk': red }").Places, ("~", "a@n2"), ("true", "a@n1")),
    ];

    private static Effect[] Groups =>
    [
        new(
            "Group.members", $"{Pair}; Group g = members: $", Actions, ("[a, b]", "start a@n1, start b@n1"),
            ("[b, a]", "start b@n1, start a@n1")),
        new(
            "Group.targetRole",
            $"{Pair}; Group g = members: [a, b], targetRole: $, clone: {{ max: 1, promotable: {{}} }}", Places,
            ("~", "a@n1* b@n1*"), ("Started", "a@n1* b@n1*"), ("Stopped", "nothing"), ("Unpromoted", "a@n1 b@n1"),
            ("Promoted", "a@n1* b@n1*")),
        new("Group.managed", "Group g = members: [a], managed: $", s =>
            s.Then("Node n1 = standby: true").Places, ("~", "a@n2"), ("false", "a@n1"))
        {
            Before = s => s.Then("Resource a"),
        },
        new("Group.maintenance", "Group g = members: [a], maintenance: $", s =>
            $"{s.Kill("a", "n1").Places}; {(s.Calls.Any() ? "watched" : "not watched")}",
            ("~", "a@n1; watched"), ("true", "nothing; not watched")) { Before = s => s.Then("Resource a") },
        new("Group.stickiness", $"{Pair}; Group g = members: [a, b], stickiness: $", s => s.Then(
            "Location g = resource: g, node: n2, score: 500").Places,
            ("~", "a@n2 b@n2"), ("300", "a@n1 b@n1")),
        new(
            "Group.priority",
            $"{RoomForOne}; Resource b = utilization: {{ cpu: 1 }}; Group g = members: [b], priority: $",
            Places, ("~", "a@n1"), ("10", "b@n1")),
        new("Group.priority", """
            Cluster cluster = gracePeriod: 0s, priorityFencingDelay: 30s;
            Resource a; Resource b; Group g = members: [b], priority: $;
            Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n2, score: 10
            """, s => s.Wait(10).Hang("n1").Wait(10).Fencings, ("~", "nothing"), ("10", "power n1")) { Hosts = 2 },
        new(
            "Group.clone.max", $"{Pair}; Group g = members: [a, b], clone: $", Places, ("~", "a@n1 b@n1"),
            ("{ max: 2 }", "a@n1 a@n2 b@n1 b@n2")),
    ];

    private static void RunTwice(Stage stage)
    {
        stage.Bench.StartByHand(stage["n1"], "a");
        stage.Bench.StartByHand(stage["n2"], "a");
    }

    private static ExecuteRequest Start(Stage stage) =>
        stage.Calls.Last(call => call.Request.Action == ResourceAction.Start).Request;

    private static string Password(Stage stage) => Start(stage).SecretParameters["password"];
}
