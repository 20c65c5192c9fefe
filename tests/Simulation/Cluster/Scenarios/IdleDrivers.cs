using Microkernel.Api.Objects;
using Microkernel.Core.Drivers;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Manifests;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>A driver that nothing needs is idle, and works again when something does, whatever has failed.</summary>
internal static class IdleDrivers
{
    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Driver_NeededAgain_WakesUnderTheSameGeneration(Script script)
    {
        var host = WithIdleDriver(script);
        var generation = ConnectionOf(host)!.Generation;
        Expect(host.Drivers.Count(driver => driver.IsIdle) == 1);

        ExpectFileWritten(script, host);

        script.Throughout(120, () => DriverOf(host) is { IsIdle: false, Wakes: 1 });
        Expect(DriverOf(host).Generation == generation);
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Driver_KilledWhileIdle_IsReplaced(Script script)
    {
        var host = WithIdleDriver(script);
        var connection = ConnectionOf(host)!;

        host.KillDriver(DriverKind.Files);

        script.Within(1, () => connection is { IsAttached: false, IsIdle: false });
        ExpectFileWritten(script, host);
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Core_Killed_FindsItsIdleDriverRunningAndMakesItIdleAgain(Script script)
    {
        var host = WithIdleDriver(script);

        host.KillCore();

        script.Within(120, () => DriverOf(host) is { IsIdle: true, Wakes: 1 });
        ExpectFileWritten(script, host);
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Driver_SlowToWake_IsUnreachableUntilItAnswers(Script script)
    {
        var host = WithIdleDriver(script);
        var generation = ConnectionOf(host)!.Generation;
        DriverOf(host).WakeDelayMs = 20_000;

        ExpectFileWritten(script, host);

        Expect(DriverOf(host).Generation > generation);
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Call_WhileTheDriverStopsWithoutAnAnswer_IsAnswered(Script script)
    {
        var host = WithIdleDriver(script);
        var connection = ConnectionOf(host)!;
        script.Ask(host, _ => connection.Control.GetHealthAsync(new()).ResponseAsync);
        DriverOf(host).LosesIdleAnswer = true;
        script.Within(120, () => DriverOf(host).IsIdle);

        var answer = script.Ask(host, _ => connection.Control.GetHealthAsync(new()).ResponseAsync);

        Expect(answer.Health.State == Health.Types.State.Healthy && DriverOf(host).Wakes == 2);
    }

    [Scenario(3, Hazards.SeparateDrivers)]
    public static void Host_LostWhileTheFencingDriversAreIdle_IsFenced(Script script)
    {
        script.Rest();
        var lost = script.PlaceOf(ClusterManifest.Once[0]);
        var others = script.World.Hosts.Where(host => host != lost).ToList();
        var fencing = others.ConvertAll(host => host.Drivers.Single(driver => driver.Kind == DriverKind.Fencing));
        fencing.ForEach(driver => driver.WakeDelayMs = 7000);
        others.ForEach(host => host.Core!.Get<DriverRegistry>().Active(Capability.Fencing)!.OfferIdle(TimeSpan.Zero));
        script.Within(1, () => fencing.TrueForAll(driver => driver.IsIdle));

        Break(lost);

        script.Within(90, () => script.AllRuns);
    }

    private static SimulatedDriver DriverOf(SimulatedHost host) =>
        host.Drivers.Single(driver => driver.Kind == DriverKind.Files);

    private static DriverConnection? ConnectionOf(SimulatedHost host) =>
        host.Core?.Get<DriverRegistry>().Active(Capability.Files);

    private static SimulatedHost WithIdleDriver(Script script)
    {
        script.Settle();
        var host = script.World.Hosts[0];
        script.Within(120, () => DriverOf(host).IsIdle && ConnectionOf(host) is { IsIdle: true });
        return host;
    }

    private static void ExpectFileWritten(Script script, SimulatedHost host)
    {
        var file = ManifestReader.Read(
            "{ kind: File, metadata: { name: motd }, spec: { path: /etc/motd, text: hi } }");
        script.Insist("declares a File", core => core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { file[0].Object } }, audit: null, core.Process.Ended));
        script.Within(60, () => host.Files.GetValueOrDefault("/etc/motd") == "hi");
    }
}
