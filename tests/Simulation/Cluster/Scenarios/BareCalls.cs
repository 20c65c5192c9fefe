using Microkernel.V1;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A generated client learns from the server what <c>mkctl --wait</c> finds out.</summary>
internal static class BareCalls
{
    [Scenario(3)]
    public static void Move_WithoutANode_NamesTheDestinationAndCanBeAwaited(Script script)
    {
        foreach (var (name, seen) in new[] { ("shop", "web"), (ClusterManifest.Replica, ClusterManifest.Promoted) })
        {
            script.Settle();
            var (from, move) = (script.PlaceOf(seen), new MoveRequest { Resource = name });

            move.Node = script.Ask(from, core => core.Operations.Move(move, Call)).Node;

            Expect(Wait(script, new() { Moved = move }).Reached);
            Expect(move.Node != from.Name && script.PlaceOf(seen).Name == move.Node);
        }
    }

    [Scenario(3)]
    public static void Standby_OfANodeWithAnUnmanagedResource_IsAcceptedWithTheObstacleThatThePlanNames(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("mail");
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = false);
        var plan = script.Ask(host, core => core.Operations.GetPlan(new() { StandbyNodes = { host.Name } }, Call));

        var answer = SetStandby(true);

        Expect(answer.Obstacles is [var obstacle] && obstacle.Contains("mail", StringComparison.Ordinal));
        Expect(plan.Obstacles.Equals(answer.Obstacles));
        var stuck = Wait(script, new() { Standby = host.Name });
        Expect(stuck.Stuck && stuck.Obstacles.Equals(answer.Obstacles));
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = true);
        Expect(Wait(script, new() { Standby = host.Name }).Reached && host.Active.Count == 0);
        Expect(Wait(script, new() { Started = "mail" }).Reached);
        Expect(SetStandby(false).Obstacles.Count == 0);

        SetStandbyResponse SetStandby(bool standby) =>
            script.Ask(host, core => core.Operations.SetStandby(new() { Node = host.Name, Standby = standby }, Call));
    }

    private static WaitResponse Wait(Script script, WaitRequest goal) =>
        script.Ask(script.World.Hosts[0], core => core.Operations.Wait(goal, Call));
}
