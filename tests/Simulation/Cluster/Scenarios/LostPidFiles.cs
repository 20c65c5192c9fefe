using Microkernel.Driver.V1;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A stop deletes its pid file and fails. The world checks that nothing runs twice.</summary>
internal static class LostPidFiles
{
    [Scenario(3)]
    public static void Stop_OfAServiceThatMoves_StartsItOnlyAfterItsDaemonIsGone(Script script)
    {
        var host = FailStop(script, "database", host =>
            script.Change(Kind.Node, host.Name, found => found.Node.Standby = true));

        script.Within(400, () => script.AllRuns && script.PlaceOf("database") != host);
    }

    [Scenario(3)]
    public static void Stop_CleanedUpAndRefreshedWhileCoreAndDriverRestart_StaysFailed(Script script)
    {
        var host = FailStop(script, "mail", _ => SetRole(script, TargetRole.Stopped));

        host.KillDriver(DriverKind.Agents);
        script.Wait(5);
        host.KillCore();
        script.Wait(10);
        script.Insist("cleans up", core => core.Operations.Cleanup(new() { Resource = "mail" }, Call));
        script.Insist("refreshes", core => core.Operations.Refresh(new(), Call));
        SetRole(script, TargetRole.Started);

        script.Within(400, () => script.IsWhole && host.Programs.FootprintOf("mail").History.Stop == default);
    }

    [Scenario(3, Hazards.LostPidFiles)]
    public static void Stop_OfWhatTheHostCannotShow_StaysFailedUntilItIsConfirmed(Script script)
    {
        var host = FailStop(script, "mail", _ => SetRole(script, TargetRole.Stopped));
        script.Wait(600);
        Expect(!host.Active.Contains("mail") && IsBlocked());

        script.Insist("confirms", core => core.Operations.Cleanup(
            new() { Resource = "mail", Node = host.Name, ConfirmStopped = true }, Call));
        script.Wait(5);
        script.Insist("refreshes", core => core.Operations.Refresh(new(), Call));

        script.Throughout(60, () => !IsBlocked());

        bool IsBlocked() => host.Core!.Snapshot.Resources.GetValueOrDefault(new(host.Name, "mail"))
            is { State: Microkernel.Node.V1.RecordedState.StopFailed };
    }

    private static void SetRole(Script script, TargetRole role) =>
        script.Change(Kind.Resource, "mail", found => found.Resource.TargetRole = role);

    private static SimulatedHost FailStop(Script script, string resource, Action<SimulatedHost> cause)
    {
        script.Rest();
        script.World.Harm.Changed();
        var host = script.PlaceOf(resource);
        script.World.Moods.Set(host, resource, ResourceAction.Stop, AgentMood.LosesPidFile);
        cause(host);
        script.Within(20, () => host.Programs.Of(resource) is not null);
        script.Wait(1);
        return host;
    }
}
