using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>An operator takes a lost host for off, while its board says "on" and does not switch it.</summary>
internal static class WrongConfirmations
{
    [Scenario(2)]
    public static void OneOfTwo_IsOn_NeitherConfirmationNorRecoveryIsAccepted(Script script)
    {
        var (_, lost, other) = LoseRunningHost(script);

        Expect(IsRefused(() => Confirm(script, other, lost, force: false)));
        Expect(IsRefused(() => script.Ask(other, core => core.Operations.Recover(new RecoverRequest(), Call))));
    }

    [Scenario(4)]
    public static void LostHost_IsOn_NoNodeAcceptsTheConfirmation(Script script)
    {
        var (_, lost, _) = LoseRunningHost(script);

        foreach (var host in script.World.Hosts.Where(one => one != lost))
        {
            Expect(IsRefused(() => Confirm(script, host, lost, force: false)));
        }
    }

    [Scenario(4, Hazards.SeparateDrivers)]
    public static void LostHost_IsOn_ANodeWithoutAFencingDriverRefusesToo(Script script)
    {
        var (_, lost, other) = LoseRunningHost(script);
        other.RemoveDriver(DriverKind.Fencing);
        script.Wait(20);

        Expect(IsRefused(() => Confirm(script, other, lost, force: false)));
    }

    [Scenario(2)]
    public static void Outlet_SaysOnAfterTheCordsWerePulled_IsOverruledByForce(Script script)
    {
        var (boards, lost, other) = LoseRunningHost(script);
        boards.StuckOn.Add(lost);
        PullCords(script, lost);
        Expect(IsRefused(() => Confirm(script, other, lost, force: false)));

        Confirm(script, other, lost, force: true);

        script.Within(60, () => script.AllRuns);
    }

    [Scenario(2)]
    public static void Board_HasLostItsPowerToo_DoesNotHoldTheConfirmationUp(Script script)
    {
        var (boards, lost, other) = LoseRunningHost(script);
        boards.Dead.Add(lost);
        PullCords(script, lost);
        var asked = script.World.NowMs;

        Confirm(script, other, lost, force: false);

        Expect(script.World.NowMs - asked < 10_000);
        script.Within(60, () => script.AllRuns);
    }

    private static (SimulatedBoards Boards, SimulatedHost Lost, SimulatedHost Other) LoseRunningHost(Script script)
    {
        var (boards, lost, other) = Boards.Install(script);
        boards.ActsAfterMs[lost] = int.MaxValue / 2;
        script.Isolate(lost);
        boards.Unplugged.Add(lost);
        script.Wait(script.World.HazardRandom.Next(20, 120));
        return (boards, lost, other);
    }

    private static void PullCords(Script script, SimulatedHost host)
    {
        Break(host);
        script.World.Truth.Proven(host);
    }

    private static void Confirm(Script script, SimulatedHost at, SimulatedHost lost, bool force) =>
        script.Ask(at, core => core.Operations.ConfirmFenced(new() { Node = lost.Name, Force = force }, Call));
}
