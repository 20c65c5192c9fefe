using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using ExclusiveUse = Microkernel.Driver.V1.ExclusiveUse;

namespace Simulation.Cluster.Administration;

/// <summary>Services are retired, renamed and given new disks, and hosts fall ill.</summary>
internal sealed partial class Mistakes
{
    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Refresh_OnAHostWhoseDriverHasEnded_FencesNobody(Script script)
    {
        var site = new Mistakes(script);
        site.First.BreakDriver(DriverKind.Agents);
        script.Wait(5);

        site.Call(new RefreshRequest { Resource = "db" });

        script.Throughout(120, () => site.Places == "x@n1" && site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_StoppedByHandAndDeletedWithItsAgent_FencesNobody(Script script)
    {
        const string Old = "Resource old = agent: 'model:other', parameters: { id: y }";
        var site = new Mistakes(script);
        Expect(site.Apply(Old) && site.Apply($"{Old}, managed: false"));
        site.Services.End(site.Services.Copies.Single(copy => copy.Id == "y"));
        script.Wait(20);
        site.First.Missing.Add("model:other");
        site.Second.Missing.Add("model:other");

        Expect(site.Delete("Resource old"));

        script.Throughout(60, () => site.Places == "x@n1" && site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void InitScript_DeclaredUnderASecondName_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Resource old = agent: 'lsb:mail', targetRole: Stopped"));

        Expect(!site.Apply("Resource old = agent: 'lsb:mail', targetRole: Started; Resource new = agent: 'lsb:mail'"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Disk_HandedToAnotherResource_IsTakenOnlyAfterTheFirstHasStopped(Script script)
    {
        foreach (var host in script.World.Hosts)
        {
            host.Traits["model:plain"] =
                new() { ExclusiveUses = { new ExclusiveUse { Kind = "disk", Parameters = { "id" } } } };
        }

        var site = new Mistakes(script);
        script.World.Agents!.Slow = "db";
        var objects = Stage.Read("Resource db = parameters: { id: y }; Resource archive = parameters: { id: x }; "
            + "Location there = resource: archive, node: n2, score: INFINITY");

        Expect(site._commands.Call(site._site.Leader!, new ApplyRequest { Objects = { objects } }));

        script.Throughout(60, () => site.Services.Copies.Count(copy => copy.Id == "x") < 2);
        Expect(site.Places.Split(' ').Order().SequenceEqual(["x@n2", "y@n1"]));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Host_WhoseHealthTurnsRed_IsEmptiedAndReported(Script script)
    {
        var site = new Mistakes(script);
        script.ChangeCluster(site.First, cluster => cluster.NodeHealthStrategy = NodeHealthStrategy.MigrateOnRed);

        Expect(site.Apply("Node n1 = attributes: { '#health-disk': red }"));

        script.Within(30, () => site.Places == "x@n2" && Reports(site.Second, "MK-NODE-UNHEALTHY"));
    }

    /// <summary>An agent may give its promotion score only in a monitor.</summary>
    [Scenario(2)]
    public static void Monitor_WithALongInterval_FollowsTheStartAtOnce(Script script)
    {
        var stage = new Stage(script)
            .Then("Resource a = clone: { promotable: {} }, operations: [{ operation: Monitor, interval: 10m }]");

        Expect(stage.Calls.Any(call => AgentPrograms.Recurs(call.Request)));
    }
}
