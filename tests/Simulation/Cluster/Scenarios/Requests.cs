using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// What operators ask for is refused at once, or carried out by the cluster; until then it is pending and can be
/// cancelled.
/// </summary>
internal static class Requests
{
    [Scenario(3, Hazards.SlowAgents)]
    public static void Restart_WhoseLeaderEndsInTheMiddle_IsCarriedOutOnce(Script script)
    {
        var host = Begin(script, "disk");
        script.World.Moods.Set(host, "disk", ResourceAction.Stop, AgentMood.Long);
        script.Ask(host, core => core.Operations.Restart(new RestartRequest { Resources = { "shop" } }, Call));
        script.Within(20, () => host.Programs.Of("disk") is not null);
        Expect(Status(host).Pending is [{ Kind: PendingKind.Restart, About.Name: "shop" }]);
        var address = new ResourceOnNode(host.Name, "address");
        var started = host.Core!.Snapshot.Resources[address].StartSequence;

        script.Leader.KillCore();

        script.Within(200, () => host.Core?.Snapshot.Resources.GetValueOrDefault(address)?.StartSequence > started);
        script.Within(60, () => script.AllRuns);
        script.World.Harm.AtRest();
        script.Wait(30);
        Expect(script.PlaceOf("web") == host && Status(host).Pending.Count == 0);
    }

    [Scenario(3)]
    public static void Restart_OfAPromotableClone_StartsEachInstanceAgain(Script script)
    {
        var host = Begin(script, "guest");
        var before = host.Core!.Snapshot.Resources.Where(pair => pair.Key.Resource == ClusterManifest.Replica).ToList();

        script.Ask(host, core => core.Operations.Restart(
            new RestartRequest { Resources = { ClusterManifest.Replica } }, Call));

        script.Within(30, () =>
            before.TrueForAll(pair => host.Core.Snapshot.Resources[pair.Key].StartSequence > pair.Value.StartSequence));
        script.Settle();
        Expect(Status(host).Pending.Count == 0);
    }

    [Scenario(3, Hazards.SlowAgents)]
    public static void Restart_Cancelled_StopsNothingMore(Script script)
    {
        var host = Begin(script, "disk");
        script.World.Moods.Set(host, "disk", ResourceAction.Stop, AgentMood.Long);
        script.Ask(host, core => core.Operations.Restart(new RestartRequest { Resources = { "shop" } }, Call));
        script.Within(20, () => host.Programs.Of("disk") is not null);

        script.Ask(host, core => core.Operations.Cancel(new CancelRequest { Name = "shop" }, Call));

        script.Throughout(200, () => host.Active.Contains("address"));
        Expect(script.AllRuns);
    }

    [Scenario(3)]
    public static void Restart_OfWhatAnUnmanagedResourceNeeds_IsRefused(Script script)
    {
        var host = Begin(script, "disk");
        script.Change(host, Kind.Resource, "web", found => found.Resource.Managed = false);

        Expect(
            Refusal(script, host, core => core.Operations.Restart(new RestartRequest { Resources = { "disk" } }, Call))
                .Contains("web, which needs it, is unmanaged or blocked", StringComparison.Ordinal));
        Expect(Status(host).Pending.Count == 0);
    }

    [Scenario(4)]
    public static void Move_ToANodeInStandby_IsRefusedOrForcedAndPendingUntilItIsCancelled(Script script)
    {
        var host = Begin(script, "mail");
        var other = script.World.Hosts.First(one => one != host && !one.IsWitness);
        script.Change(Kind.Node, other.Name, found => found.Node.Standby = true);
        script.Wait(30);
        var (move, obstacle) =
            (new MoveRequest { Resource = "mail", Node = other.Name }, $"{other.Name} is in standby");

        Expect(Refusal(script, host, core => core.Operations.Move(move, Call))
            .EndsWith(obstacle, StringComparison.Ordinal));
        script.Ask(host, core => core.Operations.Move(new MoveRequest(move) { Force = true }, Call));
        script.Wait(2);
        Expect(script.World.Hosts.All(one =>
            Status(one).Pending is [{ Kind: PendingKind.Move, Undo: "mkctl cancel mail" } pending]
            && pending.Obstacle.EndsWith(obstacle, StringComparison.Ordinal)));
        script.Ask(other, core => core.Operations.Cancel(new CancelRequest { Name = "mail" }, Call));
        script.Change(Kind.Node, other.Name, found => found.Node.Standby = false);

        script.Throughout(30, () => host.Active.Contains("mail"));
    }

    private static SimulatedHost Begin(Script script, string resource)
    {
        script.Rest();
        script.World.Harm.Changed();
        return script.PlaceOf(resource);
    }

    private static string Refusal<T>(Script script, SimulatedHost host, Func<SimulatedCore, Task<T>> ask)
    {
        try
        {
            script.Ask(host, ask);
            return "";
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            return e.Status.Detail;
        }
    }
}
