using Microkernel.Api.Drills;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>One host counts from another moment than the other, or its request leaves its turn.</summary>
internal sealed partial class FirstDay
{
    [Scenario(2, Hazards.Administration)]
    public static void Overlap_OnlyASpareLevelHasADelay_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        Expect(pair.Apply(pair._serving, "FenceDevice pdu = agent: fence_model, delay: 30s, parameters: { ip: "
            + $"10.0.0.210 }}; FencingLevel spare = node: {pair._serving.Name}, level: 2, devices: [{{ device: pdu }}]"));
        script.Wait(10);
        Boards.RecordTests(script);
        script.Wait(2);

        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_OneBoardIsSlowToLogIn_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script, areBoardsTested: false);
        pair._boards.LoginMs[pair._idle.Name] = 8000;
        pair._boards.ActsAfterMs[pair._idle] = 9000;
        script.Ask(pair._serving, core => core.Operations.Fence(new() { Node = pair._idle.Name }, Call));
        script.Wait(10);
        script.Repair(pair._idle);
        script.Within(90, () => pair._site.IsSteady && pair.Serves(pair._serving));
        script.Wait(100);
        var worked = script.Leader.Core!.Snapshot.FencingWorked[pair._idle.Name];
        Boards.RecordTests(script);
        script.Ask(script.Leader, core => core.Get<StateWriter>()
            .PutAsync(Tables.FencingWorked, pair._idle.Name, worked, core.Process.Ended));
        script.Wait(2);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);

        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_TheBoardsAreOutOfReachDuringTheWait_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        script.Isolate(pair._idle);
        script.Wait(pair.Random.Next(12, 29));

        pair._boards.Unplugged.UnionWith(script.World.Hosts);
        script.Wait(40);
        pair._boards.Unplugged.Clear();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheRingsReturnForAMoment_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        script.Isolate(pair._idle);
        pair._site.Wait(pair.Random.Next(12_000, 29_000));

        script.Heal();
        pair._site.Wait(pair.Random.Next(20, 250));
        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheRingsReturnAfterARequestAndFailAgain_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.ActsAfterMs[pair._idle] = 15_000;
        script.World.Arbiter.WithoutCarrier.Add(pair._idle);
        script.Isolate(pair._idle);
        script.Within(50, () => pair._boards.LastAcceptedMs > 0);

        script.World.Arbiter.WithoutCarrier.Clear();
        script.Heal();
        pair._site.Wait(pair.Random.Next(100, 700));
        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_TheCoresPortIsBlocked_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheCoresPortIsBlockedAndAHostStalls_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();
        script.Wait(pair.Random.Next(10, 29));

        pair.Random.Pick(script.World.Hosts).Pause(pair.Random.Next(600, 3000));

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_TheCoresPortIsBlockedAndAFencingIsAskedFor_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();
        script.Wait(pair.Random.Next(3, 29));

        pair.AskForFencing(pair._idle, pair._serving);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_AHostInMaintenanceIsFencedByHand_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        Expect(pair.Apply(pair._serving, $"Node {pair._idle.Name} = maintenance: true"));
        script.Wait(3);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        script.Isolate(pair._idle);
        script.Wait(pair.Random.Next(15, 31));

        pair.AskForFencing(pair._serving, pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_TheRingsAreCutAndADriverRestarts_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();
        script.Isolate(pair._idle);
        pair._site.Wait(pair.Random.Next(40_000));

        pair.Random.Pick(script.World.Hosts).KillDriver();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_DelaysAndPrioritiesAreDrawn_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        int Seconds() => pair.Random.OneIn(2) ? 0 : pair.Random.Next(1, 50);
        Expect(pair.Apply(pair._serving, $"Cluster cluster = priorityFencingDelay: {Seconds()}s; " + string.Join(
            "; ", pair._site.Hosts.Select(host =>
                $"{BoardOf(host, 200 + host.Id)}, delay: {Seconds()}s, randomDelay: {Seconds()}s"))));
        script.Wait(5);
        pair.DrawEvidence();
        foreach (var host in pair._site.Hosts.Where(_ => pair.Random.OneIn(2)))
        {
            pair._boards.DropsOffAfterMs[host] = pair.Random.Next(45_000);
        }

        script.Isolate(pair._idle);

        script.Within(600, () => pair._site.Hosts.Any(host => !host.HasPower));
        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Overlap_TheFirstHostStallsInItsGracePeriod_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        pair._boards.ActsAfterMs[pair._idle] = 19_000;
        script.Isolate(pair._idle);
        script.Wait(2);

        pair._serving.Pause(pair.Random.Next(4000, 7000));

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Standing_TheIdleHostIsInMaintenance_TheServingHostSurvives(Script script)
    {
        var pair = new FirstDay(script);
        pair.ExpectServingToSurvive($"Node {pair._idle.Name} = maintenance: true");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Standing_TheServiceIsInMaintenance_TheServingHostSurvives(Script script) =>
        new FirstDay(script).ExpectServingToSurvive("Group shop = members: [db, web], maintenance: true");

    [Scenario(2, Hazards.Administration)]
    public static void Standing_TheIdleHostHasANegativeScore_TheServingHostSurvives(Script script)
    {
        var pair = new FirstDay(script);
        pair.ExpectServingToSurvive($"Location shy = resource: web, node: {pair._idle.Name}, score: -5");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Standing_TheServingHostsDriverRestartsInTheWait_TheServingHostSurvives(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        script.Isolate(pair._idle);
        script.Wait(15);

        pair._serving.KillDriver();

        script.Throughout(120, () => pair._serving.HasPower);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_OneDirectionAndThenTheOther_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        var network = script.World.Consensus.Network;
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        script.Isolate(pair._idle);
        pair._site.Wait(pair.Random.Next(12_000, 29_000));

        foreach (var (from, to) in new[] { (pair._serving.Id, pair._idle.Id), (pair._idle.Id, pair._serving.Id) })
        {
            network.Heal(from, to);
            pair._site.Wait(120);
            network.Cut(from, to);
        }

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheCoresPortIsBlockedAndADriverRestarts_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();
        script.Wait(pair.Random.Next(10, 29));

        pair.Random.Pick(script.World.Hosts).KillDriver();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheCoresPortIsBlockedAndThenTheRings_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();
        script.Wait(pair.Random.Next(3, 55));

        script.World.CutsSpareRings = false;

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_TheCoresPortIsBlockedAndACoreRestarts_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.BlockCores();
        script.Wait(pair.Random.Next(3, 55));

        pair.Random.Pick(script.World.Hosts).KillCore();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Flap_ACoreRestartsAndTheOthersRequestIsDropped_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        pair._boards.DropsOffAfterMs[pair._idle] = 1000;
        script.Isolate(pair._idle);
        script.Wait(pair.Random.Next(40));

        pair._idle.KillCore();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Foretold_ABoardIsSlowToAnswer_TheDrillTellsTheWait(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.LoginMs[pair._serving.Name] = 6000;
        script.Wait(200);
        pair.ExpectForetoldPanic(slack: 18);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Foretold_ThereIsNoGracePeriod_TheDrillTellsTheWait(Script script)
    {
        var pair = new FirstDay(script);
        Expect(pair.Apply(pair._serving, "Cluster cluster = gracePeriod: 0s"));
        script.Wait(5);
        pair.ExpectForetoldPanic(slack: 5);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Skew_AHostStalledAMinuteBeforeTheCut_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        pair._boards.ActsAfterMs[pair._idle] = 19_000;
        pair._idle.Pause(pair.Random.Next(1500, 5000));
        script.Wait(pair.Random.Next(10, 60));

        pair.CutAndTellOfTheQuorum();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Skew_AHostWasFencedAndHasReturned_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        script.Ask(pair._serving, core => core.Operations.Fence(new() { Node = pair._idle.Name }, Call));
        script.Wait(10);
        script.Repair(pair._idle);
        script.Wait(100);
        Boards.RecordTests(script);
        script.Wait(2);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        pair._boards.ActsAfterMs[pair._idle] = 19_000;

        pair.CutAndTellOfTheQuorum();

        pair.ExpectOneFencing();
    }

    private void CutAndTellOfTheQuorum()
    {
        foreach (var host in _site.Hosts)
        {
            _site.World.Tell(host.Name, $"has an election timeout of {host.Core!.Raft.Status.ElectionTimeout}");
        }

        _site.Script.Isolate(_idle);
    }

    private void ExpectForetoldPanic(int slack)
    {
        var core = _serving.Core!;
        var wait = RecoveryWaits.Of(core.Snapshot, new() { Node = _serving.Name }, core.Get<IQuorum>())
            .Single(one => one.Fault == DrillFault.Panic).Wait.Seconds;
        var began = _site.World.NowMs;
        _serving.Pause(ForGoodMs);
        Unplug(_serving);
        _site.Script.Within(300, () => _boards.LastAcceptedMs > 0);
        var took = (_boards.LastAcceptedMs - began) / 1000;
        Expect(took <= wait + slack, $"the drill says {wait} s, and it takes {took} s");
    }

    private void ExpectServingToSurvive(string change)
    {
        Expect(_commands.Call(_serving.Core!, new ApplyRequest { Objects = { Stage.Read(change) }, Force = true }));
        _site.Script.Wait(5);
        Expect(Serves(_serving));
        _site.Script.Isolate(_idle);
        _site.Script.Wait(120);
        Expect(_site.Hosts.Any(Serves));
    }

    private void BlockCores()
    {
        _site.World.CutsSpareRings = true;
        _boards.GetArpReplies.UnionWith(_site.Hosts);
        _site.Script.Isolate(_idle);
    }

    private static void Request(SimulatedCore core, string node) =>
        core.Process.Do(() => _ = core.Operations.Fence(new() { Node = node, Force = true }, Call));

    private void AskForFencing(SimulatedHost on, SimulatedHost target)
    {
        _site.World.Tell("operator", $"on {on.Name}: fence {target.Name}");
        Request(on.Core!, target.Name);
    }
}
