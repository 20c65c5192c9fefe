using Microkernel.Driver.V1;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Node.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>Hosts with a quorum that only their watchdogs can fence, as the power device refuses.</summary>
internal static class Watchdogs
{
    [Scenario(4, Hazards.Watchdog)]
    public static void Host_WithTheSlowestWatchdogCannotStop_IsResetBeforeOthersStart(Script script)
    {
        var host = BusyFollower(script);
        host.Watchdog.Expiries = 2;
        host.Watchdog.KillsCoreLate = true;
        RefuseStops(script, host);

        script.Isolate(host);

        script.Within(60, () => host.Boots == 2);
        script.Within(60, () => script.AllRuns);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void KeepAlives_FailAFewTimes_NobodyIsReset(Script script)
    {
        var host = BusyFollower(script);

        host.Watchdog.FailingFeeds = 3;

        script.Throughout(60, () => script.AllRuns && host.Boots == 1);
        Expect(host.Watchdog.FailingFeeds == 0);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Watchdog_DiesAndItsHostCannotStop_ProvesNothing(Script script)
    {
        var host = BusyFollower(script);
        var leader = script.Leader;
        RefuseStops(script, host);
        host.Watchdog.IsDead = true;
        script.Wait(script.World.HazardRandom.Next(15, 90));

        script.Isolate(host);

        script.Throughout(180, () => leader.Core!.Snapshot.Members[host.Name].Proof is null);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Watchdog_DiesJustBeforeItsHostIsFenced_ProvesNothing(Script script)
    {
        var host = BusyFollower(script);
        var leader = script.Leader;
        RefuseStops(script, host);
        script.SetLeave(host, leave: true);
        script.Within(60, () => leader.Core!.Snapshot.InFlightFencings.ContainsKey(host.Name));

        host.Watchdog.IsDead = true;

        script.Throughout(180, () => leader.Core!.Snapshot.Members[host.Name].Proof is null);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Watchdog_DiesAndReturns_IsReportedAndThenReliedOnAgain(Script script)
    {
        var host = BusyFollower(script);
        host.Watchdog.IsDead = true;
        script.Within(80, () => Reports(script.Leader, "MK-FENCE-DEVICE") && !IsArmed(script, host));

        host.Watchdog.IsDead = false;

        script.Within(5, () => IsArmed(script, host));
        Expect(script.AllRuns && host.Boots == 1);
        Break(host);
        script.Within(120, () => script.AllRuns);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Device_IsHeldWhileTheCoreRestarts_IsArmedOnceItIsFree(Script script)
    {
        var host = BusyFollower(script);
        host.Watchdog.IsBusy = true;
        StopCore(script, host);
        script.Throughout(60, () => script.AllRuns && host.Boots == 1);
        Expect(!IsArmed(script, host));

        host.Watchdog.IsBusy = false;

        script.Within(5, () => IsArmed(script, host));
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Core_IsStoppedWhileItsHostIsBeingFenced_TheHostIsReset(Script script)
    {
        var host = BusyFollower(script);
        RefuseStops(script, host);
        script.SetLeave(host, leave: true);
        script.Within(60, () => script.Leader.Core!.Snapshot.Members[host.Name].State == MemberState.Unclean);
        script.Wait(5);

        host.IsCoreBroken = true;
        StopCore(script, host);

        script.Within(30, () => host.Boots == 2);
        script.Within(90, () => script.AllRuns);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Host_StoppedEverythingWhileCutOffAndWasFenced_JoinsAgain(Script script)
    {
        var host = BusyFollower(script);
        var leader = script.Leader;
        script.Isolate(host);
        script.Within(90, () => leader.Core!.Snapshot.Members[host.Name].Proof is not null);
        Expect(host.Boots == 1);

        script.Heal();

        script.Settle();
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Host_IsCutOffInMaintenance_IsNeitherResetNorTakenForReset(Script script)
    {
        var host = InMaintenance(script);
        var leader = script.Leader;

        script.Isolate(host);
        script.Throughout(60, () => script.AllRuns && host.Boots == 1);
        script.ChangeCluster(leader, cluster => cluster.Maintenance = false);
        script.Throughout(120, () => leader.Core!.Snapshot.Members[host.Name].Proof is null);
        script.Heal();

        script.Throughout(60, () => host.Boots == 1);
        Expect(IsArmed(script, host));
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Host_IsFencedOnRequestInMaintenance_IsReset(Script script)
    {
        var host = InMaintenance(script);

        script.Ask(script.Leader, core => core.Operations.Fence(new() { Node = host.Name, Force = true }, Call));

        Expect(host.Boots == 2);
    }

    [Scenario(4, Hazards.Watchdog)]
    public static void Watchdog_OfAVirtualMachine_ProvesNothingUnlessItIsTrusted(Script script)
    {
        var host = BusyFollower(script);
        var leader = script.Leader;
        host.Watchdog.PausesWithHost = true;
        StopCore(script, host);
        script.Wait(20);

        Break(host);
        script.Throughout(120, () => leader.Core!.Snapshot.Members[host.Name].Proof is null);
        var device = leader.Core!.Snapshot.OfKind(Kind.FenceDevice).Single(one => one.FenceDevice.Agent == "watchdog");
        script.Change(Kind.FenceDevice, device.Metadata.Name, found => found.FenceDevice.TrustAgent = true);

        script.Within(180, () => script.AllRuns);
    }

    private static SimulatedHost InMaintenance(Script script)
    {
        var host = BusyFollower(script);
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = true);
        script.Wait(2);
        return host;
    }

    private static SimulatedHost BusyFollower(Script script)
    {
        script.Rest();
        script.World.Moods.Power = PowerMood.Refuses;
        return script.World.Hosts.First(host =>
            host != script.Leader && ClusterManifest.Once.Any(host.Active.Contains));
    }

    private static bool IsArmed(Script script, SimulatedHost host) =>
        script.Leader.Core!.Snapshot.Reports[host.Name].Watchdog is not null;

    private static void RefuseStops(Script script, SimulatedHost host) => host.Active.ForEach(resource =>
        script.World.Moods.Always[(host.Name, resource, ResourceAction.Stop)] = AgentMood.Fails);

    /// <summary>Stops a core as SIGTERM does. It starts again unless it is broken.</summary>
    private static void StopCore(Script script, SimulatedHost host)
    {
        script.Ask(host, async core =>
        {
            await core.Get<WatchdogFeeder>().StoppingAsync(CancellationToken.None);
            await core.Get<WatchdogFeeder>().StopAsync(CancellationToken.None);
            return true;
        }, "stops the core");
        host.KillCore();
    }
}
