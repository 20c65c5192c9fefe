using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>Commands that are judged by what drivers declare and report.</summary>
internal sealed partial class Mistakes
{
    [Scenario(2, Hazards.Administration)]
    public static void Guest_EditedWhileItRuns_IsRestartedOnlyWithConsent(Script script)
    {
        var site = WithGuest(script);

        Expect(site.Apply("Resource db = parameters: { id: x, memory: 1G }, stickiness: 5"));
        Expect(!site.Apply("Resource db = parameters: { id: y, memory: 2G }") && site.Places == "x@n1");
        Expect(site.Apply("Resource db = parameters: { id: y, memory: 2G }", force: true) && site.Places == "y@n1");
        Expect(site.Apply("Resource db = parameters: { id: x, memory: 1G }, targetRole: Stopped"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Guest_GivenMoreMemoryThanAnyHostHas_KeepsRunningEvenIfForced(Script script)
    {
        var site = WithGuest(script);

        Expect(!site.Apply("Resource db = parameters: { id: x, memory: 5G }", force: true) && site.Places == "x@n1");
        Expect(site.Apply("Resource db = parameters: { id: x, memory: 4096M }", force: true));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Obstacle_OfTheOnlyOtherCopy_KeepsThePrimaryFromStandby(Script script)
    {
        script.World.Agents!.OutOfSync = script.World.Hosts[1];
        var site = new Mistakes(script, "parameters: { id: x }, clone: { promotable: {} }");
        ReportObstacle(script);
        var preview = script.Ask(
            site.First, core => core.Operations.GetPlan(new() { StandbyNodes = { "n1" }, Force = true }, Script.Call));
        Expect(preview.Assessment.Impacts is [{ Cause: ImpactCause.TakeoverObstacle }]);

        Expect(!site.Call(new SetStandbyRequest { Node = "n1", Standby = true }));
        Expect(site.Apply("Resource db = parameters: { id: x }, clone: { promotable: {} }, targetRole: Stopped"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Obstacle_ThatAnEarlierStartMayResolve_RefusesNothing(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Resource bridge = agent: 'model:other', parameters: { id: y }; "
            + "Order after = first: bridge, then: db; Colocation with = resource: db, with: bridge, score: INFINITY"));
        ReportObstacle(script);

        Expect(site.Call(new SetStandbyRequest { Node = "n1", Standby = true }));
        script.Within(30, () => site.Places.Contains("x@n2", StringComparison.Ordinal));
    }

    private static void ReportObstacle(Script script)
    {
        var obstacle = new Transaction().Put(
            Tables.Attributes, new("n2", "obstacle:db"), new() { Value = "MK-TEST it is unfit", Lasting = true });
        script.Ask(script.Leader, core => core.Get<StateWriter>().CommitAndWaitAsync(obstacle, default));
    }

    private static Mistakes WithGuest(Script script)
    {
        foreach (var host in script.World.Hosts)
        {
            host.Traits["model:plain"] =
                new() { RestartNeedsConsent = true, UtilizationParameters = { ["guest-memory"] = "memory" } };
        }

        var site = new Mistakes(script, "parameters: { id: x, memory: 1G }");
        site.Apply("Node n1 = utilization: { guest-memory: 4096 }; Node n2 = utilization: { guest-memory: 4096 }");
        return site;
    }
}
