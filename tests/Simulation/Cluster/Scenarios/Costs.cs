using Microkernel.Api.Drills;
using Microkernel.Api.Planning;
using Microkernel.Api.Services;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>What much work costs the leader, in counts that no busy machine disturbs.</summary>
internal static class Costs
{
    [Scenario(4, Hazards.Administration)]
    public static void Start_Of500Resources_TakesFewPlansEntriesAndKeys(Script script)
    {
        var site = Steady(script);
        script.World.Agents!.AreQuick = true;
        var (planner, plans, revision) = (script.World.Planner, 0, site.Leader!.Snapshot.Revision);
        script.World.Planner = input =>
        {
            plans++;
            return planner(input);
        };

        Declare(site, 500);
        script.Within(300, () => site.Services.Copies.Count() == 500);

        var entries = site.Leader.Snapshot.Revision - revision;
        script.World.Tell("world", $"{plans} plans and {entries} entries");
        script.World.Check(plans <= 25 && entries <= 1500, "work is shared", $"{plans} plans, {entries} entries");
        var records = site.Leader.Snapshot.StoredResources;
        Expect(records.Count > 1000 && records.Keys.Count(records.HasOwnKey) == 500);
    }

    [Scenario(8, Hazards.Administration)]
    public static void Change_OfOneResource_TakesThreePlans(Script script)
    {
        var site = Steady(script);
        Declare(site, 16);
        script.Within(120, () => site.IsSteady && site.Services.Copies.Count() == 16);
        script.Throughout(10, () => site.IsSteady);
        var (leader, planner) = (site.Leader!, script.World.Planner);
        var queries = leader.Get<PlanQuery>();
        var plans = -queries.Made;
        script.World.Planner = input =>
        {
            plans++;
            return planner(input);
        };
        var request = new ApplyRequest();
        request.Objects.Add(Stage.Read("Resource r1 = parameters: { id: s1 }, priority: 5"));

        site.Ask(leader, async () => await leader.Create<ObjectServiceImpl>().Apply(request, Call));
        script.Throughout(3, () => site.Services.Copies.Count() == 16);

        // A drill's preview plans the loss of each host of its scope.
        plans += queries.Made;
        plans += PreviewScopes.Of(leader.Snapshot, queries.ReadCurrent(), request.Objects, [])!.Hosts.Count;
        script.World.Check(plans == 3, "work is shared", $"{plans} plans");
    }

    [Scenario(2)]
    public static void Change_ThatCannotTakeAFailoverAway_WaitsForNoDrill(Script script)
    {
        var stage = new Stage(script).Then("Resource a");
        Expect(stage.Places.StartsWith("a@", StringComparison.Ordinal), stage.Places);
        var before = script.Leader.Core!.Get<ClusterTracker>().Current;
        var plan = script.Leader.Core!.Get<PlanQuery>().PlanOf(before);

        Expect(IsNeedless("stickiness: 5"));
        Expect(IsNeedless("operations: [{ operation: monitor, interval: 3s }]"));
        Expect(!IsNeedless("stickiness: INFINITY") && !IsNeedless("priority: 5"));
        Expect(!IsNeedless("utilization: { cpu: 3 }") && !IsNeedless("parameters: { port: '80' }"));

        bool IsNeedless(string fields) => PreviewScopes.IsNeedless(before, plan, Stage.Read($"Resource a = {fields}"));
    }

    [Scenario(2)]
    public static void Waits_FiftyAtOnce_TakeThePlansOfOne(Script script)
    {
        script.Settle();
        var (one, fifty) = (PlansFor(1), PlansFor(50));

        Expect(fifty <= one + 2, $"{fifty} plans against {one}");

        int PlansFor(int waits) => script.Ask(script.Leader, async core =>
        {
            var before = core.Get<PlanQuery>().Made;
            await Task.WhenAll(Enumerable.Range(0, waits).Select(_ => core.Operations.Wait(
                new() { Started = "mail", Revision = long.MaxValue, Timeout = new() { Seconds = 5 } }, Call)));
            return core.Get<PlanQuery>().Made - before;
        });
    }

    [Scenario(2, Hazards.Administration)]
    public static void Backlog_OfStartsThatAreNoLongerWanted_IsDropped(Script script)
    {
        var site = Steady(script);
        Declare(site, 100);
        script.Within(60, () => site.Services.Copies.Any());

        Declare(site, 100, ", targetRole: Stopped");

        script.Within(60, () => site.IsSteady && !site.Services.Copies.Any());
        Expect(site.Services.Stopped.Count < 50);
    }

    [Scenario(2, Hazards.Administration)]
    public static void DryRun_ThatTakesRoomOnOneHost_ConcernsTheOtherToo(Script script)
    {
        var site = Steady(script);
        Declare(site, 2);
        script.Within(60, () => site.IsSteady && site.Services.Copies.Count() == 2);
        var plan = site.Leader!.Get<PlanQuery>().ReadCurrent();

        var scope = PreviewScopes.Of(site.Leader.Snapshot, plan, Stage.Read("Resource r1 = utilization: {cpu: 3}"), []);

        Expect(scope!.Hosts.Count == 2);
    }

    [Scenario(4)]
    public static void SecondCopy_WhoseStopHasToWait_IsStoppedLikeTheFirst(Script script)
    {
        var stage = new Stage(script).Then("Resource a; Cluster cluster = batchLimit: 1").Mark();
        stage.Bench.StartByHand(stage["n2"], "a");

        script.Insist("refreshes", core => core.Operations.Refresh(new() { Resource = "a" }, Call));

        var actions = stage.Rest().Actions;
        Expect(actions.StartsWith("stop a@n1, stop a@n2, start a@", StringComparison.Ordinal), actions);
        Expect(script.Leader.Core!.Snapshot.Restarts.IsEmpty);
    }

    private static Site Steady(Script script)
    {
        var site = new Site(script);
        script.Within(60, () => site.IsSteady);
        return site;
    }

    private static void Declare(Site site, int count, string more = "")
    {
        var resources = Enumerable.Range(1, count).Select(n => $"Resource r{n} = parameters: {{ id: s{n} }}{more}");
        var request = new ApplyRequest { Objects = { Stage.Read(string.Join("; ", resources)) } };
        Expect(new Commands(site).Call(site.Leader!, request));
    }
}
