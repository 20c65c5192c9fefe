using Microkernel.Driver.V1;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>
/// Faults and operators that meet an action under way. The world's checks say the rest: never twice, in order, nobody
/// fenced.
/// </summary>
internal static class Actions
{
    [Scenario(3, Hazards.SlowAgents | Hazards.SeparateDrivers)]
    public static void Driver_KilledInALongStart_TheResourceDoesNotStartElsewhereMeanwhile(Script script)
    {
        var host = BeginStart(script, AgentMood.Long);
        script.Change(Kind.Node, host.Name, found => found.Node.Standby = true);

        host.KillDriver(DriverKind.Agents);

        script.Wait(130);
        script.Within(60, () => script.AllRuns && host.Active.Count == 0);
    }

    [Scenario(3, Hazards.SlowAgents)]
    public static void Core_RestartedInALongStart_WaitsForItsEnd(Script script)
    {
        var host = BeginStart(script, AgentMood.Long);
        script.World.Harm.AtRest();

        host.KillCore();

        script.Wait(130);
        Expect(script.AllRuns && script.PlaceOf("database") == host);
    }

    [Scenario(3, Hazards.SlowAgents)]
    public static void Leader_ChangesInALongStop_StartsNothingOnWhatIsStopping(Script script)
    {
        Begin(script);
        script.Change(Kind.Node, script.Leader.Name, found => found.Node.Standby = true);
        script.Wait(20);
        var host = script.PlaceOf("disk");
        script.World.Moods.Set(host, "disk", ResourceAction.Stop, AgentMood.Long);
        script.Change(Kind.Node, script.Leader.Name, found => found.Node.Standby = false);
        script.Change(Kind.Node, host.Name, found => found.Node.Standby = true);
        script.Within(20, () => host.Programs.Of("disk") is not null);
        script.Change(Kind.Node, host.Name, found => found.Node.Standby = false);

        script.Leader.KillCore();

        script.Wait(130);
        Expect(script.AllRuns);
    }

    [Scenario(3)]
    public static void Parameter_ChangedWhileTheCoreRestarts_TheOldInstanceIsStopped(Script script)
    {
        Begin(script);
        script.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = true);
        script.Change(Kind.Resource, "mail", found => found.Resource.Parameters["value"] = "new");

        script.PlaceOf("mail").KillCore();
        script.Wait(20);
        script.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = false);

        script.Wait(20);
        Expect(script.PlaceOf("mail").StartedWith["mail"] == "new");
    }

    [Scenario(3)]
    public static void Agent_ThatCannotBeKilled_NeverCountsAsStopped(Script script)
    {
        var host = BeginStart(script, AgentMood.Stuck);

        script.Change(Kind.Node, host.Name, found => found.Node.Standby = true);

        script.Wait(120);
        Expect(script.AllRuns && script.PlaceOf("database") != host);
    }

    [Scenario(4)]
    public static void Quorum_Lost_AFailedStopHaltsWhatIsBelowAndTheUnmanagedStays(Script script)
    {
        Begin(script);
        var host = script.PlaceOf("web");
        script.World.Operator.Move("mail", host.Name);
        script.Within(20, () => host.Active.Contains("mail") && host.Programs.IsIdle);
        script.Change(Kind.Resource, "mail", found => found.Resource.Managed = false);
        script.Wait(2);
        script.World.Moods.Set(host, "web", ResourceAction.Stop, AgentMood.Fails);

        script.World.Hosts.Where(other => other != host).ToList().ForEach(Break);

        script.Wait(90);
        Expect(host.Active.Order().SequenceEqual(["address", "disk", "mail", "web"]));
    }

    [Scenario(3, Hazards.SlowAgents)]
    public static void Group_Deleted_StopsInOrderAndInItsTime(Script script)
    {
        Begin(script);
        var host = script.PlaceOf("disk");
        script.World.Moods.Set(host, "web", ResourceAction.Stop, AgentMood.Slow);
        script.World.Moods.Set(host, "disk", ResourceAction.Stop, AgentMood.Long);

        PlannedWork.Delete(script, "shop", "address", "disk", "web");

        script.Within(20, () =>
            Status(host).Resources.Any(one => one is { Name: "disk", Deleted: true, State: RunState.Stopping }));
        script.Within(130, () => !host.Active.Contains("address") && host.Core!.Snapshot.Deletions.IsEmpty);
    }

    [Scenario(3)]
    public static void Resource_MovedByHandInMaintenance_IsTakenAsFound(Script script)
    {
        script.Rest();
        var host = script.PlaceOf("mail");

        PlannedWork.MoveByHand(script);

        script.Wait(30);
        Expect(script.PlaceOf("mail") != host && Status(host).Problems.Count == 0);
    }

    [Scenario(3)]
    public static void Resource_ThatRunsWhenItIsDeclared_IsAdoptedWhereItIs(Script script)
    {
        Begin(script);

        var host = PlannedWork.Adopt(script);

        script.World.Harm.AtRest();
        script.Throughout(30, () => script.PlaceOf("mail") == host);
        Expect(
            Status(host).Resources.Single(one => one.Name == "mail") is { State: RunState.Started, Failures.Count: 0 });
    }

    [Scenario(3)]
    public static void Resource_WhoseProgramIsMissing_CostsNoHost(Script script)
    {
        Begin(script);
        script.Change(Kind.Resource, "mail", found => found.Resource.TargetRole = TargetRole.Stopped);
        script.Wait(5);
        Everywhere(script, ResourceAction.Start, AgentMood.NotInstalled);
        Everywhere(script, ResourceAction.Stop, AgentMood.NotInstalled);

        script.Change(Kind.Resource, "mail", found => found.Resource.TargetRole = TargetRole.Started);

        script.Throughout(90, () => script.World.Hosts.All(host => host is { HasPower: true, Boots: 1 }));
        Expect(Status(script.Leader).Problems.Any(problem => problem.Message.Contains(
            "its program is missing", StringComparison.Ordinal)));
    }

    [Scenario(3)]
    public static void Resource_ThatNeverStops_CostsOneHostOnly(Script script)
    {
        Begin(script);
        Everywhere(script, ResourceAction.Start, AgentMood.Fails);
        Everywhere(script, ResourceAction.Stop, AgentMood.Fails);

        script.World.Truth.Ended(script.PlaceOf("mail"), "mail");

        script.Wait(180);
        Expect(script.World.Hosts.All(host => host.HasPower)
            && script.World.Hosts.Sum(host => host.Boots) == script.World.Hosts.Count + 1);
    }

    [Scenario(3, Hazards.Migration)]
    public static void Resource_ChangedWhileItMigrates_ArrivesAsItWasAndIsRestarted(Script script)
    {
        Begin(script);
        var host = script.PlaceOf("mail");
        script.Change(Kind.Resource, "mail", found =>
            found.Resource.Operations.Add(
                new OperationSpec { Operation = Operation.MigrateTo, Timeout = new() { Seconds = 300 } }));
        script.World.Moods.Set(host, "mail", ResourceAction.MigrateTo, AgentMood.Long);
        script.Change(Kind.Node, host.Name, found => found.Node.Standby = true);
        script.Within(20, () => host.Programs.Of("mail") is not null);

        script.Change(Kind.Resource, "mail", found => found.Resource.Parameters["value"] = "new");

        script.Wait(140);
        Expect(script.PlaceOf("mail").StartedWith["mail"] == "new" && Status(host).Problems.Count == 0);
    }

    /// <summary>From here on things may be stopped, and no host fenced without a cause.</summary>
    private static void Begin(Script script)
    {
        script.Rest();
        script.World.Harm.Changed();
    }

    private static SimulatedHost BeginStart(Script script, AgentMood mood)
    {
        Begin(script);
        script.Change(Kind.Resource, "database", found => found.Resource.TargetRole = TargetRole.Stopped, force: true);
        script.Wait(5);
        Everywhere(script, ResourceAction.Start, mood, "database");
        script.Change(Kind.Resource, "database", found => found.Resource.TargetRole = TargetRole.Started);
        script.Within(20, () => script.World.Hosts.Any(host => host.Programs.Of("database") is not null));
        script.World.Moods.Always.Clear();
        return script.World.Hosts.Single(host => host.Programs.Of("database") is not null);
    }

    private static void Everywhere(Script script, ResourceAction action, AgentMood mood, string resource = "mail")
    {
        foreach (var host in script.World.Hosts)
        {
            script.World.Moods.Always[(host.Name, resource, action)] = mood;
        }
    }
}
