using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.Runtime;
using Simulation.Cluster.Faults;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>The status is built on request, and the kernel does not depend on it or on the API.</summary>
internal static class Reporting
{
    [Scenario(3, Hazards.Certificates)]
    public static void ApiControllers_FailInEveryPass_TheClusterStillFailsOver(Script script)
    {
        script.Rest();
        foreach (var host in script.World.Hosts)
        {
            host.Core!.Get<ControllerRuntime>().PassBegins += controller =>
            {
                if (controller.GetType().Assembly == typeof(StatusFeed).Assembly)
                {
                    throw new PlantedException();
                }
            };
        }

        script.Within(30, () => Reports(script.Leader, "MK-INTERNAL"));
        var lost = script.PlaceOf(ClusterManifest.Once[0]);
        script.World.Harm.ExcuseAll();
        script.Isolate(lost);
        script.Within(120, () => !lost.HasPower);
        script.Within(120, () => script.AllRuns);
    }

    [Scenario(3)]
    public static void Followers_ThatAskTogether_ShareOneStatus(Script script)
    {
        var statuses = script.Ask(script.Leader, core => Task.WhenAll(
            Enumerable.Range(0, 20).Select(_ => core.Get<StatusFeed>().NextAsync(core.Process.Ended))));

        Expect(statuses.All(status => ReferenceEquals(status, statuses[0])));
    }

    [Scenario(3)]
    public static void Watcher_AfterAChange_GetsItBeforeTheNextBeat(Script script)
    {
        script.Settle();
        var core = script.Leader.Core!;
        var isSeen = false;
        core.Process.Do(() => _ = WatchAsync());
        script.Wait(1);
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = true);

        script.Within(1, () => isSeen);

        async Task WatchAsync()
        {
            await foreach (var status in core.Get<StatusFeed>().FollowAsync(core.Process.Ended))
            {
                isSeen = status.Maintenance;
            }
        }
    }
}
