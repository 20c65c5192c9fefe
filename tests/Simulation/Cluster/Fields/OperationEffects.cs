using Microkernel.Driver.V1;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Fields;

/// <summary>The fields of a resource's operations.</summary>
internal static class OperationEffects
{
    private const string Beside =
        "Resource b; Location a = resource: a, node: n1, score: 10; Location b = resource: b, node: n1, score: 10";

    public static IEnumerable<Effect> All =>
    [
        new(
            "Resource.operations.operation",
            "Resource a = clone: { max: 2, notify: true, promotable: {} }, operations: [{ operation: $, timeout: 7s }]",
            s => WithTimeout(s.Apply("Node n1 = standby: true").Rest()),
            ("Start", "Start"), ("Stop", "Stop"), ("Monitor", "Monitor"), ("Promote", "Promote"), ("Demote", "Demote"),
            ("Notify", "Notify")),
        new(
            "Resource.operations.operation",
            "Resource a = allowMigrate: true, operations: [{ operation: $, timeout: 7s }]",
            s => WithTimeout(s.Apply("Node n1 = standby: true").Rest()), ("MigrateTo", "MigrateTo"),
            ("MigrateFrom", "MigrateFrom")),
        new("Resource.operations.timeout", "Resource a = operations: [{ operation: Stop, timeout: $, onFail: Fence }]",
            s => s.Then("Node n1 = standby: true").Wait(3).Off,
            ("~", "nothing"), ("2s", "n1")) { Before = s =>
                s.Lead("n2").Bench.Milliseconds = request => request.Action == ResourceAction.Stop ? 3000 : null },
        new("Resource.operations.interval", "Resource a = operations: [{ operation: Monitor, interval: $ }]", s =>
            $"{Monitors(s).Count()}", ("~", "2"), ("2s", "10")),
        new("Resource.operations.enabled", "Resource a = operations: [{ operation: Monitor, enabled: $ }]", s => s.Kill(
            "a", "n1").Places, ("~", "a@n1"), ("false", "nothing")),
        new("Resource.operations.depth", "Resource a = operations: [{ operation: Monitor, depth: $ }]",
            s => Monitors(s).First().Request.Meta.GetValueOrDefault("check-level", "none"), ("~", "none"),
            ("10", "10")),
        new(
            "Resource.operations.role",
            "Resource a = clone: { max: 2, promotable: {} }, operations: [{ operation: Monitor, interval: 3s, role: $ }]",
            s => string.Join(' ', Monitors(s).Where(call => call.Request.Meta["interval"] == "3000")
                .Select(call => call.Node).Distinct().Order()),
            ("~", "n1 n2"), ("Started", "n1 n2"), ("Promoted", "n1"), ("Unpromoted", "n2"), ("Stopped", "n3")),
        new(
            "Resource.operations.onFail", $"Resource a = operations: [{{ operation: Monitor, onFail: $ }}]; {Beside}",
            s => $"{s.Lead("n2").Kill("a", "n1").Actions}; off: {s.Off}",
            ("~", "stop a@n1, start a@n1; off: nothing"), ("Restart", "stop a@n1, start a@n1; off: nothing"),
            ("Ignore", "nothing; off: nothing"),
            ("Block", "nothing; off: nothing"), ("Stop", "stop a@n1; off: nothing"),
            ("Fence", "start a@n2 + start b@n3; off: n1"),
            ("Standby", "stop a@n1 + stop b@n1, start a@n2 + start b@n3; off: nothing"), ("Demote", Effect.Refused)),
        new("Resource.operations.onFail", "Resource a = operations: [{ operation: Monitor, onFail: $ }]",
            s => s.Fail(ResourceAction.Monitor, "a", "n1").Wait(10).Then("Node n1 = standby: true").Places,
            ("Ignore", "a@n2"), ("Block", "a@n1")),
        new("Resource.operations.onFail", "Resource a = operations: [{ operation: Monitor, onFail: $ }]",
            s =>
                $"{Script.Status(s.Fail(ResourceAction.Monitor, "a", "n1").Wait(25)["n1"]).Resources.Single().Instances.Single().State}",
            ("Ignore", "Started"), ("Block", "Failed")),
        new(
            "Resource.operations.onFail",
            "Resource a = clone: { max: 1, promotable: {} }, operations: [{ operation: Monitor, role: Promoted, onFail: $ }]",
            s => s.Mark().Fail(ResourceAction.Monitor, "a", "n1").Wait(10).Rest().Actions,
            ("~", "demote a@n1, stop a@n1, start a@n1, promote a@n1"), ("Demote", "demote a@n1, promote a@n1")),
        new(
            "Resource.operations.onFail",
            "Resource a = clone: { max: 1, promotable: {} }, operations: [{ operation: Promote, onFail: $ }]",
            s => s.Wait(20).Actions,
            ("~", "start a@n1, promote a@n1, demote a@n1, stop a@n1, start a@n1, promote a@n1"),
            ("Demote", "start a@n1, promote a@n1, demote a@n1, promote a@n1"))
        {
            Before = s => s.Fail(ResourceAction.Promote, "a", "n1"),
        },
        new("Resource.operations.onFail", "Resource a = operations: [{ operation: Stop, onFail: $ }]",
            s =>
                $"{s.Lead("n2").Fail(ResourceAction.Stop, "a", "n1").Then("Node n1 = standby: true").Places}; off: {s.Off}",
            ("~", "a@n2; off: nothing"), ("Fence", "a@n2; off: n1"), ("Block", "a@n1; off: nothing"),
            ("Ignore", Effect.Refused)),
    ];

    private static IEnumerable<BenchCall<ExecuteRequest>> Monitors(Stage stage) =>
        stage.Mark().Wait(20).Calls.Where(call => AgentPrograms.Recurs(call.Request));

    private static string WithTimeout(Stage stage) =>
        string.Join(' ', stage.Calls.Where(call => call.Request.Timeout.Seconds == 7)
            .Select(call => call.Request.Action).Distinct());
}
