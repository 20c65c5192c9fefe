using Microkernel.Api.Members;
using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>Fence devices that have yet to say "on" of their running node.</summary>
internal static class NewDevices
{
    [Scenario(2)]
    public static void WrongBoard_FirstAnswersWhenOneOfTwoIsCutOff_ProvesNothing(Script script) =>
        CutOffWithWrongBoard(script);

    [Scenario(4)]
    public static void WrongBoard_FirstAnswersWhenItsNodeIsCutOff_ProvesNothing(Script script) =>
        CutOffWithWrongBoard(script);

    [Scenario(2)]
    public static void Board_WasDeclaredSecondsAgo_FencesItsLostNode(Script script)
    {
        var (_, host, _) = Boards.Install(script);
        DeclareOutlet(script, host);
        script.Wait(3);

        Break(host);

        script.Within(60, () => script.AllRuns);
    }

    [Scenario(2)]
    public static void Board_FirstAnswersWhenAnOperatorTestsIt_FencesItsNode(Script script)
    {
        var (boards, other, host) = Boards.Install(script);
        DeclareSilentOutlet(script, boards, host);
        boards.FailsAfterMs.Clear();
        script.World.Harm.Troubled(host);

        script.Ask(other, core => core.Operations.Fence(new() { Node = host.Name }, Call));

        Expect(!host.HasPower);
    }

    [Scenario(4)]
    public static void Login_IsCorrectedWhenTheNodeIsLost_FencesIt(Script script)
    {
        var (boards, host, _) = Boards.Install(script);
        DeclareOutlet(script, host);
        script.Wait(70);
        boards.FailsAfterMs["power"] = 100;
        Break(host);
        script.Wait(20);

        script.Change(Kind.FenceDevice, "power", found => found.FenceDevice.Parameters["username"] = "new");
        boards.FailsAfterMs.Clear();

        script.Within(120, () => script.AllRuns);
    }

    [Scenario(2)]
    public static void TrustedAgent_HasNeverAnswered_FencesItsLostNode(Script script)
    {
        var (boards, host, _) = Boards.Install(script);
        script.Change(Kind.FenceDevice, "power", found => found.FenceDevice.TrustAgent = true);
        DeclareSilentOutlet(script, boards, host);

        Break(host);
        boards.FailsAfterMs.Clear();

        script.Within(60, () => script.AllRuns);
    }

    [Scenario(4)]
    public static void Node_IsReplaced_ItsDevicesMustSayOnAgain(Script script)
    {
        script.Settle();
        var leader = script.Leader;
        var host = script.World.Hosts.First(one => one != leader);
        script.ShutDown(host);
        script.Wait(10);
        Expect(IsEarned());

        script.Ask(leader, core => core.Create<NodeRemoval>()
            .ReplaceAsync(new ReplaceNodeRequest { Node = host.Name }, core.Process.Ended));

        Expect(!IsEarned());

        bool IsEarned() => FencingLevels.StepsOf(leader.Core!.Snapshot, host.Name)
            .Any(step => FenceTrust.IsEarned(leader.Core.Snapshot, host.Name, step));
    }

    private static void CutOffWithWrongBoard(Script script)
    {
        var (boards, host, other) = Boards.Install(script);
        boards.Miswired.Add(host);
        DeclareSilentOutlet(script, boards, host);

        script.Isolate(host);
        boards.Unplugged.Add(host);
        script.Wait(script.World.HazardRandom.Next(3, 30));
        boards.FailsAfterMs.Clear();

        script.Throughout(180, () => other.Core!.Snapshot.Members[host.Name].Proof is null);
    }

    private static void DeclareSilentOutlet(Script script, SimulatedBoards boards, SimulatedHost host)
    {
        boards.FailsAfterMs["power"] = 3000;
        DeclareOutlet(script, host);
        script.Wait(20);
    }

    private static void DeclareOutlet(Script script, SimulatedHost host) =>
        script.Change(Kind.FencingLevel, host.Name, found => found.FencingLevel.Devices[0].Parameters["plug"] = "9");
}
