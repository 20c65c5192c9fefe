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
    public static void Start_Of500Resources_TakesFewPlansAndEntries(Script script)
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
