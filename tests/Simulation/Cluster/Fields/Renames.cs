using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Fields;

/// <summary>Resources that are renamed while they run, under agents that know them only by their first names.</summary>
internal static class Renames
{
    private const string Stack = """
        Resource disk = clone: { max: 2, notify: true, promotable: {} }; Resource web; Resource address; Group shop = members: [web, address];
        Order o = first: disk, then: shop, firstAction: Promote, thenAction: Start; Colocation t = resource: shop, with: disk, withRole: Promoted, score: INFINITY
        """;

    [Scenario(4)]
    public static void Stack_RenamedTwice_IsNotInterruptedAndIsManagedAsBefore(Script script)
    {
        var stage = new Stage(script).Then(Stack).Mark();

        foreach (var (from, to) in new[] { ("disk", "first"), ("first", "data"), ("web", "site"), ("shop", "store") })
        {
            Rename(stage, from, to);
        }

        Expect(stage.Then("Resource site").Wait(15).Actions == "nothing");
        Expect(Status(stage["n3"]).Resources.All(
            one => one is { Name: "data" or "site" or "address", State: Microkernel.V1.RunState.Started }));
        Expect(stage.Kill("web", "n1").Actions == "stop address@n1, stop web@n1, start web@n1, start address@n1");
        Expect(stage.Do(stage["n1"].KillCore).Mark().Wait(15).Actions == "nothing");
        Expect(stage.Break("n1").Wait(10).Rest().Places == "address@n2 disk@n2* disk@n3 web@n2");
        Expect(stage.Calls.All(
            call => call.Request.Meta.Values.All(value => !value.Contains("data", StringComparison.Ordinal))));
    }

    [Scenario(4)]
    public static void Resource_RenamedAndDeleted_StopsUnderTheNameThatItsAgentKnows(Script script)
    {
        var stage = new Stage(script).Then("Resource web");

        Rename(stage, "web", "site");

        Expect(stage.Mark().Delete("site").Rest().Actions == "stop web@n1");
    }

    [Scenario(4)]
    public static void Name_OfADeletedResource_IsTakenWithoutItsRecords(Script script)
    {
        var stage = new Stage(script).Then("Resource old; Resource web").Delete("old").Rest().Mark();

        Rename(stage, "web", "old");
        Expect(stage.Wait(15).Actions == "nothing");
        Rename(stage, "old", "web");

        Expect(stage.Wait(15).Actions == "nothing"
            && script.Leader.Core!.Snapshot.Find(Kind.Resource, "web")!.Resource.InstanceName == "");
    }

    [Scenario(4)]
    public static void InstanceName_IsFreedOnlyByAStop(Script script)
    {
        var stage = new Stage(script).Then("Resource web");
        Rename(stage, "web", "site");

        Expect(IsRefused(() => stage.Apply("Resource web"))
            && IsRefused(() => stage.Apply("Resource site = instanceName: site")));
        stage.Then("Resource site = targetRole: Stopped").Then("Resource site = instanceName: site; Resource web");

        Expect(stage.Bench.Active.Select(one => one.Resource).SequenceEqual(["site", "web"]));
    }

    /// <summary>The stop of the old name takes away what the new one was found to run.</summary>
    [Scenario(4)]
    public static void Resource_DeletedAndDeclaredUnderAnotherNameInMaintenance_RunsWithoutWaitingForAMonitor(
        Script script)
    {
        var stage = new Stage(script).Then("Resource old = parameters: { thing: address }")
            .Then("Cluster cluster = maintenance: true");

        stage.Delete("old")
            .Then("Resource new = parameters: { thing: address }, operations: [{ operation: Monitor, interval: 1h }]");

        Expect(stage.Then("Cluster cluster").Places == "address@n1");
    }

    /// <summary>The start is on its way to a host that stands still, and the next plan takes another host.</summary>
    [Scenario(4)]
    public static void Start_OrderedUnderTheOldName_DoesNotBegin(Script script)
    {
        var stage = new Stage(script).Lead("n2")
            .Then("Cluster cluster = heartbeatTimeout: 10s; Resource web = targetRole: Stopped").Mark();
        stage["n1"].Pause(3000);
        stage.Apply("Resource web").Wait(1)
            .Apply("Location l = resource: web, node: n3, score: INFINITY", force: true);

        Rename(stage, "web", "site");

        Expect(stage.Wait(10).Actions == "start web@n3");
    }

    [Scenario(4)]
    public static void Rename_WhileAnActionRuns_IsRefused(Script script)
    {
        var stage = new Stage(script);
        stage.Bench.Milliseconds = request => request.Action == ResourceAction.Start ? 10_000 : null;
        stage.Apply("Resource web").Wait(3);

        Expect(IsRefused(() => Rename(stage, "web", "site")));
    }

    internal static void Rename(Stage stage, string from, string to) => stage.Script.Ask(
        stage["n2"], core => core.Get<ResourceRenamer>()
            .RenameAsync(new() { Name = from, NewName = to }, audit: null, core.Process.Ended), $"renames {from}");
}
