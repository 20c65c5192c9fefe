using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A host goes in order, or nearly so. It is fenced, and gets its power back, only where that helps.</summary>
internal static class Departures
{
    [Scenario(2)]
    public static void StoppedPair_LosesEitherHostToAShutdown_TheOtherStartsAlone(Script script)
    {
        script.Settle();
        var gone = script.World.Hosts[script.World.Random.Next(2)];
        var left = script.World.Hosts.Single(host => host != gone);
        script.Ask(gone, core => core.Operations.SetLeave(new() { AllNodes = true, Leave = true }, Call));
        script.Within(60, () => script.World.Hosts.All(IsDown));
        script.Wait(2);
        script.Change(script.Leader, Kind.Node, gone.Name, found => found.Metadata.Labels["repair"] = "fan");

        script.ShutDown(gone);
        script.Wait(10);
        script.Ask(left, core => core.Operations.SetLeave(new() { AllNodes = true }, Call));

        script.Within(120, () => RunsAll(left));
    }

    [Scenario(2)]
    public static void HostThatIsDown_LosesTheOther_IsToldTheWayOut(Script script)
    {
        var (_, serving, down) = Boards.Install(script);
        script.World.Harm.Changed();
        script.SetLeave(down, leave: true);
        script.Within(120, () => IsDown(down));
        script.World.Harm.Troubled(serving);
        Break(serving);
        script.Wait(10);

        Expect(IsRefused(() => script.SetLeave(down, leave: false)));

        script.Recover(down);
        script.SetLeave(down, leave: false);
        script.Within(120, () => RunsAll(down));
    }

    [Scenario(2)]
    public static void OneOfTwo_RebootsWithAServiceInMaintenance_IsNotFenced(Script script) =>
        Host_RebootsWithAServiceInMaintenance_IsNotFenced(script);

    [Scenario(4)]
    public static void Host_RebootsWithAServiceInMaintenance_IsNotFenced(Script script)
    {
        var (boards, host) = LeaveWithMail(script);

        script.Throughout(240, () => boards.LastAcceptedMs == 0);
        var other = script.World.Hosts.First(one => one != host);

        host.PowerOff("it reboots");
        script.Heal();
        script.Repair(host);
        script.Within(30, () => Status(host).Quorate);
        // As the host's boot does, which asks until it is accepted.
        while (host.Core!.Snapshot.Find(Kind.Node, host.Name)!.Node.Leave)
        {
            script.Ask(host, core => Task.WhenAny(core.Operations.SetLeave(new() { Node = host.Name }, Call)));
            script.Wait(1);
        }

        script.Change(Kind.Resource, "mail", found => found.Resource.Maintenance = false);
        script.Settle();
        Expect(script.Ask(other, core => core.Get<FencingHistory>().ReadAsync(core.Process.Ended)).Count == 0);
    }

    [Scenario(4)]
    public static void Maintenance_EndsWhileItsHostIsAway_TheHostIsFenced(Script script)
    {
        var (boards, _) = LeaveWithMail(script);
        script.Wait(20);

        script.Change(Kind.Resource, "mail", found => found.Resource.Maintenance = false, force: true);

        script.Within(120, () => boards.LastAcceptedMs > 0 && script.AllRuns);
    }

    [Scenario(4)]
    public static void Host_GoesWithAManagedResourceBelowOneInMaintenance_IsFenced(Script script)
    {
        var boards = Boards.Install(script).Boards;
        var host = script.PlaceOf("web");
        script.World.Harm.Changed();
        script.World.Harm.Troubled(host);
        script.Change(Kind.Resource, "web", found => found.Resource.Maintenance = true);
        var request = new SetLeaveRequest { Node = host.Name, Leave = true, Force = true };
        script.Ask(host, core => core.Operations.SetLeave(request, Call));
        script.Wait(60);
        Expect(host.Active.Contains("address"));

        script.Isolate(host);

        script.Within(120, () => boards.LastAcceptedMs > 0);
    }

    [Scenario(4)]
    public static void Host_HangsWhileItPowersOff_StaysOff(Script script)
    {
        Boards.Install(script);
        var host = script.PlaceOf("mail");
        script.World.Harm.Troubled(host);
        var request = new SetLeaveRequest { Node = host.Name, Leave = true, Force = true, PowersOff = true };
        script.Ask(host, core => core.Operations.SetLeave(request, Call));

        script.Isolate(host);

        script.Within(120, () => !host.HasPower);
        script.Throughout(120, () => !host.HasPower);
    }

    [Scenario(2)]
    public static void Host_Fails_GetsItsPowerBack(Script script)
    {
        var (serving, idle) = PoweringOnAfterFailures(script);

        script.Isolate(idle);

        script.Within(180, () => serving.Boots + idle.Boots == 3);
        script.Heal();
        script.Settle();
    }

    [Scenario(2)]
    public static void Host_IsFencedOrSwitchedOffByAPerson_StaysOff(Script script)
    {
        var (serving, idle) = PoweringOnAfterFailures(script);
        script.World.Harm.Troubled(idle);

        if (script.World.Random.Next(2) == 0)
        {
            script.Ask(serving, core => core.Operations.Fence(new() { Node = idle.Name, Force = true }, Call));
        }
        else
        {
            idle.PowerOff("somebody switches it off");
        }

        script.Throughout(120, () => !idle.HasPower);
    }

    private static (SimulatedHost Serving, SimulatedHost Idle) PoweringOnAfterFailures(Script script)
    {
        var (_, serving, idle) = Boards.Install(script);
        foreach (var host in script.World.Hosts)
        {
            script.Change(Kind.FencingLevel, host.Name, found => found.FencingLevel.PowerOnAfterFailure = true);
        }

        script.Wait(2);
        return (serving, idle);
    }

    /// <summary>Has the host of a service in maintenance hand over the rest, and fall silent.</summary>
    private static (SimulatedBoards Boards, SimulatedHost Host) LeaveWithMail(Script script)
    {
        var boards = Boards.Install(script).Boards;
        var host = script.PlaceOf("mail");
        script.World.Harm.Changed();
        script.Change(Kind.Resource, "mail", found => found.Resource.Maintenance = true);
        var request = new SetLeaveRequest { Node = host.Name, Leave = true, Force = true };
        script.Ask(host, core => core.Operations.SetLeave(request, Call));
        script.Within(120, () => host.Active.SequenceEqual(["mail"]));
        script.Wait(5);
        script.Isolate(host);
        return (boards, host);
    }
}
