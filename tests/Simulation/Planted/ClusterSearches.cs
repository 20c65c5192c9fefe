using Simulation.Cluster;
using Simulation.Cluster.Faults;
using Simulation.Running;
using static Simulation.Cluster.Faults.PlantedMistake;

namespace Simulation.Planted;

/// <summary>For each mistake of a cluster manager, the rule that it breaks and the faults that expose it.</summary>
internal static class ClusterSearches
{
    private const string Twice = "nothing runs twice";
    private const string StartOrder = "order and colocation";
    private const string StopOrder = "a stop under nothing that stands on it";
    private const string Lost = "nothing acknowledged is lost";
    private const Hazards Slow = Hazards.SlowAgents | Hazards.SeparateDrivers;

    public static IReadOnlyList<Search> All { get; } =
    [
        Of(FailedStopIsStopped, StopOrder, ClusterAim.Moves),
        Of(FailedStartNeverBegan, StopOrder, ClusterAim.Moves),
        Of(LaterStopTrusted, Twice, ClusterAim.Moves, Hazards.LostPidFiles),
        Of(EndsEarly, Twice, ClusterAim.Moves),
        Of(OrderForgotten, StartOrder, ClusterAim.Moves),
        Of(ColocationForgotten, StartOrder, ClusterAim.Moves),
        Of(GroupForgotten, StartOrder, ClusterAim.Moves),
        Of(ChangesMissed, "liveness", ClusterAim.Moves),
        Of(UnsureLookIsStopped, StopOrder, ClusterAim.Probes),
        Of(RestartIsClean, Twice, ClusterAim.Probes),
        Of(PromotedLooksStarted, "no needless harm", ClusterAim.Drivers),
        Of(UnverifiedIsOff, Twice, ClusterAim.Fencing),
        Of(RefusedIsOff, Twice, ClusterAim.Fencing),
        Of(SilenceIsDeath, Twice, ClusterAim.Fencing),
        Of(FencingGivenUp, "liveness while a fault stays", ClusterAim.Fencing, Hazards.Lasting),
        Of(NobodyWatches, "status is true", ClusterAim.Crashes),
        Of(ScoreKept, Lost, ClusterAim.Replicas, Hazards.StaleData),
        Of(DriverNotFoundAgain, "liveness", ClusterAim.Drivers),
        Of(FailedPeerKept, "journals of the dead are replayed", ClusterAim.Locks),
        Of(LockspaceNotStopped, "a lockspace has one list of members", ClusterAim.Locks),
        Of(ProgramsForgotten, Twice, ClusterAim.LongStarts, Slow),
        Of(UnfinishedForgotten, "no needless harm", ClusterAim.LongStarts, Slow),
        Of(StopNotRecorded, StopOrder, ClusterAim.LongStops, Slow),
        Of(DefinitionForgotten, Twice, ClusterAim.Changes),
        Of(MembersExpire, "liveness", ClusterAim.Clocks, Hazards.Certificates),
        Of(RenewalsExpire, "liveness", ClusterAim.Clocks, Hazards.Certificates),
        Of(OldProofCounts, "at most one side acts", ClusterAim.Survivors),
        Of(DeletionForgotten, StopOrder, ClusterAim.None, Hazards.PlannedWork),
        Of(RefreshForgotten, Twice, ClusterAim.None, Hazards.PlannedWork),
        Of(ChangeDropped, Lost, ClusterAim.None),
    ];

    private static Search Of(PlantedMistake mistake, string expected, ClusterAim aim, Hazards hazards = Hazards.None)
    {
        var options = new ClusterOptions { Seed = 0, Aim = aim, Hazards = hazards, Mistake = mistake };
        return new($"{mistake}", expected, Play, seed => ClusterCommand.ReplayCommand(options with { Seed = seed }));

        void Play(int seed, bool isPlanted)
        {
            using var world = new ClusterWorld(options with { Seed = seed, Mistake = isPlanted ? mistake : None });
            world.Run();
        }
    }
}
