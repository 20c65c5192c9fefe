using Microkernel.V1;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>Two nodes ask for each other to be fenced, as DRBD's primaries do when they lose their link.</summary>
internal static class MutualRequests
{
    [Scenario(5)]
    public static void Followers_AskForEachOtherToBeFenced_OneSurvives(Script script) =>
        AskForEachOther(script, pair: () => [.. script.World.Hosts.Where(host => host != script.Leader)]);

    [Scenario(3)]
    public static void LeaderAndFollower_AskForEachOtherToBeFenced_OneSurvives(Script script) =>
        AskForEachOther(script, pair: () => [.. script.World.Hosts.OrderBy(host => host != script.Leader)]);

    private static void AskForEachOther(Script script, Func<SimulatedHost[]> pair)
    {
        script.Settle();
        var hosts = pair()[..2];
        var cores = Array.ConvertAll(hosts, host => host.Core!);
        script.World.Harm.ExcuseAll();

        foreach (var (core, other) in cores.Zip([hosts[1], hosts[0]]))
        {
            var request = new FenceRequest { Node = other.Name, Force = true };
            core.Process.Do(() => _ = core.Operations.Fence(request, Call));
        }

        script.Within(60, () => Survivors() < 2);
        script.Throughout(120, () => Survivors() == 1);
        Expect(script.Leader.Core!.Snapshot.FenceRequests.IsEmpty);

        int Survivors() => hosts.Count(host => cores.Contains(host.Core));
    }
}
