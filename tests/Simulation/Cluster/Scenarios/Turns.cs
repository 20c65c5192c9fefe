using Microkernel.Kernel.Fencing;
using Microkernel.V1;
using Simulation.Cluster.Fields;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A pair's turns, while a second fault delays a request or disturbs a host's count.</summary>
internal static class Turns
{
    [Scenario(2)]
    public static void Board_GoesOutOfReachJustAfterItsAnswer_OneHostStaysOn(Script script)
    {
        var (boards, winner, loser) = Boards.Install(script);
        boards.UnpluggedByTheirOff.Add(winner);

        script.Isolate(loser);
        script.Within(30, () => boards.Unplugged.Contains(winner));
        script.World.RunUntil(script.World.NowMs + script.World.HazardRandom.Next(40_000), null);
        boards.Unplugged.Clear();

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void SecondOutlet_FailsSlowlyAndWorksNextTime_OneHostStaysOn(Script script)
    {
        var (boards, _, loser) = Boards.Install(script);
        script.Ask(script.Leader, core => core.Get<Microkernel.Api.Objects.ObjectWriter>().ApplyAsync(
            new() { Objects = { Stage.Read("FenceDevice outlet = agent: fence_model") } }, null, core.Process.Ended));
        boards.FirstOutlet = "outlet";
        foreach (var host in script.World.Hosts)
        {
            script.Change(Kind.FencingLevel, host.Name, found =>
                found.FencingLevel.Devices.Insert(0, new FencingStep { Device = "outlet" }));
        }

        Boards.RecordTests(script);
        script.Wait(75);
        boards.DropsOffAfterMs[loser] = script.World.HazardRandom.Next(50_000);

        script.Isolate(loser);

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void Boards_ReturnOneByOneWithoutTheRings_OneHostStaysOn(Script script)
    {
        var (boards, winner, loser) = Boards.Install(script);
        script.Isolate(loser);
        boards.Unplugged.UnionWith(script.World.Hosts);

        script.Wait(script.World.HazardRandom.Next(20, 100));
        boards.Unplugged.Remove(loser);
        script.Wait(script.World.HazardRandom.Next(60));
        boards.Unplugged.Remove(winner);

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void Cores_AreBothDownAtTheCutAndReturnOneByOne_OneHostStaysOn(Script script)
    {
        Boards.Install(script);
        var random = script.World.HazardRandom;
        var hosts = script.World.Hosts.OrderBy(_ => random.Next()).ToList();
        script.World.Harm.ExcuseAll();
        foreach (var host in hosts)
        {
            host.IsCoreBroken = true;
            host.KillCore();
            script.Wait(random.Next(4));
        }

        script.Isolate(hosts[0]);
        foreach (var host in hosts.OrderBy(_ => random.Next()))
        {
            script.Wait(random.Next(60));
            host.IsCoreBroken = false;
            host.StartCore();
        }

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void Boards_AcceptFarLaterThanInTheirTests_OneHostIsFencedAtLast(Script script)
    {
        var (boards, _, loser) = Boards.Install(script);
        boards.AcceptsAfterMs = script.World.HazardRandom.Next(14_000, 38_000);

        script.Isolate(loser);

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void Boards_AnswerEveryQuestionSlowly_OneHostIsFencedAtLast(Script script)
    {
        var (boards, winner, loser) = Boards.Install(script);
        boards.LoginMs[winner.Name] = boards.LoginMs[loser.Name] = script.World.HazardRandom.Next(11_000, 19_000);

        script.Isolate(loser);

        ExpectOneFencing(script);
    }

    [Scenario(2)]
    public static void Board_WasSlowOnce_IsMeasuredAgainByATest(Script script)
    {
        var (boards, winner, loser) = Boards.Install(script);

        var slow = MeasuredByATestOf(40_000);
        var quick = MeasuredByATestOf(1000);

        Expect(slow > TimeSpan.FromSeconds(20) && quick < TimeSpan.FromSeconds(5), $"{slow}, and then {quick}");

        TimeSpan MeasuredByATestOf(int actsAfterMs)
        {
            boards.ActsAfterMs[loser] = actsAfterMs;
            script.World.Harm.Troubled(loser);
            script.Ask(winner, core => core.Operations.Fence(new() { Node = loser.Name }, Call));
            script.Wait(10);
            script.Repair(loser);
            script.Rest();
            return FenceTrust.SlowestFencing(winner.Core!.Snapshot, loser.Name);
        }
    }

    private static void ExpectOneFencing(Script script)
    {
        script.World.Harm.ExcuseAll();
        script.Within(300, () => script.World.Hosts.Any(host => !host.HasPower));
        script.Throughout(70, () => script.World.Hosts.Any(host => host.HasPower));
        Expect(script.AllRuns);
    }
}
