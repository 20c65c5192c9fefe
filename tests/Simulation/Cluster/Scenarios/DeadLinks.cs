using Microkernel.Api.Operations;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// The link that replicates dies while the cores can talk. The primary has the other copy marked as outdated, and
/// writes alone once it has the answer. Each fault strikes at a random moment before, between or after these steps.
/// </summary>
internal static class DeadLinks
{
    private const int StepsMs = 600;

    [Scenario(2, Hazards.StaleData)]
    public static void Link_Dies_WritesResumeAndNobodyIsFenced(Script script)
    {
        var (primary, peer) = Strike(script, (_, _) => { });
        var boots = (primary.Boots, peer.Boots);

        script.Within(5, () => !script.World.Truth.Data.IsCurrent(peer));
        script.Throughout(90, () => IsPrimary(primary) && peer.HasPower && boots == (primary.Boots, peer.Boots));
        Restore(script);
    }

    [Scenario(2, Hazards.StaleData)]
    public static void Core_OfThePeerCrashes_WritesResumeOnceItIsBack(Script script)
    {
        var (primary, peer) = Strike(script, (_, other) => other.KillCore());

        script.Within(90, () => !script.World.Truth.Data.IsCurrent(peer));
        Expect(IsPrimary(primary));
        Restore(script);
    }

    [Scenario(2, Hazards.StaleData)]
    public static void Primary_LosesItsPower_OnlyAnUnmarkedCopyIsPromoted(Script script)
    {
        var (_, peer) = Strike(script, (primary, _) => Break(primary));

        script.Wait(90);
        Expect(IsPrimary(peer) != script.World.Truth.Data.IsOutdated(peer));
        Restore(script);
    }

    [Scenario(2, Hazards.StaleData)]
    public static void Peer_LosesItsPower_ThePrimaryContinues(Script script)
    {
        var (primary, _) = Strike(script, (_, peer) => Break(peer));

        script.Throughout(90, () => IsPrimary(primary));
        Restore(script);
    }

    /// <summary>The store may still have the copy's score from before the mark.</summary>
    [Scenario(2, Hazards.StaleData)]
    public static void Blackout_ThePeerReturnsAlone_OnlyAnUnmarkedCopyIsPromoted(Script script)
    {
        var (_, peer) = Strike(script, (primary, other) => Array.ForEach([primary, other], Break));

        script.Repair(peer);
        script.Wait(20);
        script.Recover(peer);
        script.Wait(60);
        Expect(IsPrimary(peer) != script.World.Truth.Data.IsOutdated(peer));
        Restore(script);
    }

    [Scenario(2, Hazards.StaleData)]
    public static void Primary_AnswersAgainBeforeItsBoardActs_ThePeerStillTakesOver(Script script)
    {
        var world = script.World;
        var (boards, _, _) = Boards.Install(script);
        var (primary, peer) = InSync(script);
        boards.ActsAfterMs[primary] = world.HazardRandom.Next(5000, 15_000);
        boards.Unplugged.Add(primary);
        script.Isolate(primary);
        world.Truth.Data.IsLinkDead = true;
        script.Within(180, () => boards.LastAcceptedMs > 0);

        script.Heal();
        RunHandler(world, primary, peer, answer: null);

        script.Within(180, () => !primary.HasPower && IsPrimary(peer));
    }

    [Scenario(2, Hazards.StaleData)]
    public static void Peer_HasStoppedItsCopyMeanwhile_ItsDriverIsStillAsked(Script script)
    {
        var (primary, peer) = InSync(script);
        script.Change(Kind.Node, peer.Name, node => node.Node.Standby = true, force: true);
        script.Within(180, () => !peer.Active.Contains(ClusterManifest.Replica));
        script.Wait(5);

        script.World.Truth.Data.IsLinkDead = true;
        RunHandler(script.World, primary, peer, answer: null);

        script.Within(5, () => script.World.Truth.Data.IsOutdated(peer));
    }

    private static (SimulatedHost Primary, SimulatedHost Peer) InSync(Script script)
    {
        var world = script.World;
        script.Within(180, () => script.IsWhole && world.Hosts.All(world.Truth.Data.IsCurrent));
        script.Settle();
        var primary = script.PlaceOf(ClusterManifest.Promoted);
        return (primary, world.Hosts.Single(host => host != primary));
    }

    private static bool IsPrimary(SimulatedHost host) => host.Active.Contains(ClusterManifest.Promoted);

    private static (SimulatedHost Primary, SimulatedHost Peer) Strike(
        Script script, Action<SimulatedHost, SimulatedHost> fault)
    {
        var world = script.World;
        var (primary, peer) = InSync(script);
        world.Truth.Data.IsLinkDead = true;
        RunHandler(world, primary, peer, answer: null);
        world.RunUntil(world.NowMs + world.HazardRandom.Next(StepsMs), null);
        fault(primary, peer);
        return (primary, peer);
    }

    /// <summary>What src/Drivers/Drbd/fence-peer does, until its host goes off or the link returns.</summary>
    private static void RunHandler(
        ClusterWorld world, SimulatedHost primary, SimulatedHost peer,
        (SimulatedCore Core, Task<InstructResourceResponse>? Task)? answer)
    {
        if (!world.Truth.Data.IsLinkDead || !IsPrimary(primary))
        {
            return;
        }

        if (answer?.Task is { IsCompletedSuccessfully: true, Result.Succeeded: true })
        {
            world.Tell(primary.Name, "it writes alone");
            world.Truth.Data.WriteAlone(primary, peer);
            return;
        }

        var isWaiting = answer is { Task.IsCompleted: false, Core.Process.IsAlive: true };
        if (!isWaiting && peer.Core is { } core)
        {
            Task<InstructResourceResponse>? asked = null;
            core.Process.Do(() => asked = core.Get<AgentCommandRunner>()
                .InstructAsync(new()
                {
                    Resource = ClusterManifest.Replica,
                    Command = "admin-outdate",
                    AskingNode = primary.Name,
                }));
            answer = (core, asked);
        }

        primary.After(100, () => RunHandler(world, primary, peer, answer));
    }

    private static void Restore(Script script)
    {
        var world = script.World;
        world.Truth.Data.IsLinkDead = false;
        world.Hosts.Where(host => !host.HasPower).ToList().ForEach(script.Repair);
        script.Within(300, () => script.IsWhole && world.Hosts.All(world.Truth.Data.MayBePromoted));
    }
}
