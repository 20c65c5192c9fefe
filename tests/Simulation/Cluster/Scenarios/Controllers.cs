using Microkernel.Api;
using Microkernel.Core.Hosting;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Kernel.State;
using Microsoft.Extensions.Hosting;
using Simulation.Cluster.Faults;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>What holds for all controllers of the core.</summary>
internal static class Controllers
{
    private const int FailingPasses = 2;

    private static IEnumerable<Type> CoreTypes => new[] { typeof(Controller), typeof(ApiTables), typeof(CoreHost) }
        .SelectMany(one => one.Assembly.GetTypes());

    private static IEnumerable<string> All => CoreTypes
        .Where(type => type.IsSubclassOf(typeof(Controller)) && !type.IsAbstract).Select(type => type.Name);

    [Scenario(3, Hazards.Certificates)]
    public static void Simulation_RunsEachControllerOfTheProduct(Script script)
    {
        script.Settle();

        ExpectNone(All.Except(script.Leader.Core!.Get<ControllerRuntime>().Passes.Keys), "are not run");
        // The watchdog has a thread of its own, and the candidacy belongs to an external etcd.
        ExpectNone(
            CoreTypes.Where(type => type.IsAssignableTo(typeof(IHostedService))).Select(type => type.Name)
                .Except([nameof(ControllerHost), nameof(WatchdogFeeder), "Candidacy"]),
            "run beside the runtime");
    }

    [Scenario(3, Hazards.Certificates)]
    public static void LeaderControllers_HaveNoWriterButThatOfTheirTerm(Script script) => ExpectNone(
        from entry in script.Leader.Core!.Get<IEnumerable<ControllerEntry>>()
        where entry.Scope == ControllerScope.Leader
        from parameter in entry.Type.GetConstructors().Single().GetParameters()
        where parameter.ParameterType == typeof(StateWriter)
        select entry.Type.Name,
        "can write after their term");

    [Scenario(3, Hazards.Certificates)]
    public static void EachController_Throws_IsReportedAndTheClusterStillFailsOver(Script script)
    {
        script.Rest();
        var places = ClusterManifest.Once.Select(script.PlaceOf).ToList();
        script.World.CoreStarting = core =>
        {
            var runtime = core.Get<ControllerRuntime>();
            runtime.PassBegins += controller =>
            {
                if (runtime.Passes[controller.GetType().Name] <= FailingPasses)
                {
                    throw new PlantedException();
                }
            };
        };

        foreach (var host in script.World.Hosts)
        {
            host.KillCore();
            script.Wait(20);
            script.Settle();
        }

        var leader = script.Leader;
        ExpectNone(All.Except(leader.Core!.Snapshot.Reports[leader.Name].InternalErrors), "are not reported");
        Expect(script.World.Hosts.All(host => Reports(host, "MK-INTERNAL") && host.Boots == 1));
        Expect(ClusterManifest.Once.Select(script.PlaceOf).SequenceEqual(places));
        script.World.Harm.ExcuseAll();
        Break(places[0]);
        script.Within(120, () => script.AllRuns);
        script.Wait(360);
        Expect(!Reports(script.Leader, "MK-INTERNAL"));
    }

    private static void ExpectNone(IEnumerable<string> names, string fault) =>
        Expect(!names.Any(), $"none, but {string.Join(", ", names)} {fault}");
}
