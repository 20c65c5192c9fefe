using Microkernel.Api.Drills;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>
/// The tests that an administrator makes with a pair whose BMCs are in the subnet of its ring. One host serves, and the
/// other is idle. The seed draws which, and how slow the BMCs are.
/// </summary>
internal sealed partial class FirstDay
{
    private const int ForGoodMs = 1_000_000;

    private readonly Site _site;
    private readonly Commands _commands;
    private readonly SimulatedBoards _boards;
    private readonly SimulatedHost _serving;
    private readonly SimulatedHost _idle;

    private FirstDay(Script script, bool areBoardsTested = true)
    {
        _site = new Site(script);
        _commands = new Commands(_site);
        _serving = Random.Pick(_site.Hosts);
        _idle = _site.Hosts.Single(host => host != _serving);
        script.World.Moods.Boards = _boards = new SimulatedBoards(script.World);
        script.Within(60, () => _site.IsSteady);
        Expect(Apply(script.Leader, "Cluster cluster = monitorInterval: 5s; Secret bmc = values: { password: old }; "
            + string.Concat(_site.Hosts.Select(host => $"{BoardOf(host, 200 + host.Id)}; FencingLevel {host.Name} = "
                + $"node: {host.Name}, level: 1, devices: [{{ device: bmc{host.Id} }}]; "))
            + "Resource db = parameters: { id: x }; Resource web = parameters: { id: y }; "
            + $"Group shop = members: [db, web]; Location home = resource: shop, node: {_serving.Name}, score: 10"));
        script.Within(30, () => Serves(_serving) && _site.IsSteady);
        if (areBoardsTested)
        {
            Boards.RecordTests(script);
        }

        script.Wait(1);
    }

    private Random Random => _site.World.HazardRandom;

    [Scenario(2, Hazards.Administration)]
    public static void Host_Freezes_IsFencedWithinTenSeconds(Script script)
    {
        var pair = new FirstDay(script);

        pair._serving.Pause(ForGoodMs);

        pair.ExpectFencingWithin(10);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Host_PanicsOrIsUnplugged_IsFencedWithinTenSeconds(Script script)
    {
        var pair = new FirstDay(script);

        pair.Unplug(pair._serving);

        pair.ExpectFencingWithin(10);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Drill_ForEitherHost_ForetellsTheWaitAfterAFreezeOrAPanic(Script script)
    {
        var pair = new FirstDay(script);
        var lost = pair.Random.Pick(script.World.Hosts);
        var fault = pair.Random.Pick<DrillFault>([DrillFault.Freeze, DrillFault.Panic]);
        var wait = RecoveryWaits.Of(lost.Core!.Snapshot, new() { Node = lost.Name }, lost.Core.Get<IQuorum>())
            .Single(one => one.Fault == fault).Wait;

        lost.Pause(ForGoodMs);
        if (fault == DrillFault.Panic)
        {
            pair.Unplug(lost);
        }

        script.Throughout((int)wait.Seconds - 1, () => pair._boards.LastAcceptedMs == 0);
        script.Within(5, () => pair._boards.LastAcceptedMs > 0);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Host_FreezesAndTheSurvivorsCoreRestarts_TheWaitDoesNotGrow(Script script)
    {
        var pair = new FirstDay(script);
        pair._serving.Pause(ForGoodMs);
        script.Wait(3);
        pair._idle.KillCore();

        pair.ExpectFencingWithin(20);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Host_GoesOffDuringTheWait_EndsIt(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);
        pair.Unplug(pair._serving);
        script.Wait(13);

        Break(pair._serving);

        script.Within(10, () => pair.Serves(pair._idle));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Firewall_CutsTheRings_TheHostThatServesStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.GetArpReplies.UnionWith(script.World.Hosts);

        script.Isolate(pair._idle);

        script.Throughout(90, () => pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Ports_AreIsolatedInOneDirectionOrBoth_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        var (one, other) = pair.Random.OneIn(2) ? (1u, 2u) : (2u, 1u);

        script.World.Consensus.Network.Cut(one, other);
        if (pair.Random.OneIn(2))
        {
            script.World.Consensus.Network.Cut(other, one);
        }

        script.Wait(pair.Random.Next(5, 70));
        script.Heal();
        pair.ExpectSurvivor();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Hosts_FreezeOneAfterTheOther_OneStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        var (first, second) = pair.Random.OneIn(2) ? (pair._serving, pair._idle) : (pair._idle, pair._serving);
        var ms = pair.Random.Next(5000, 14_000);

        first.Pause(ms);
        pair._site.Wait(ms + pair.Random.Next(-300, 1000));
        second.Pause(pair.Random.Next(5000, 14_000));

        pair.ExpectSurvivor();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Switch_RestartsAndItsPortsReturnOneByOne_NobodyIsFenced(Script script)
    {
        var pair = new FirstDay(script);
        pair.Unplug(pair._serving);
        pair.Unplug(pair._idle);
        script.Wait(pair.Random.Next(14, 90));

        pair._boards.Unplugged.Remove(pair.Random.Pick(script.World.Hosts));
        script.Wait(pair.Random.Next(55));
        pair._boards.Unplugged.Clear();
        script.Heal();

        script.Throughout(30, () => pair._boards.LastAcceptedMs == 0 && pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Switch_RestartsAndBothHostsAskForAFencing_TheRequestsExpire(Script script)
    {
        var pair = new FirstDay(script);
        pair.Unplug(pair._serving);
        pair.Unplug(pair._idle);
        script.Wait(pair.Random.Pick<int>([0, 12]));

        foreach (var (host, other) in new[] { (pair._serving, pair._idle), (pair._idle, pair._serving) })
        {
            host.Core!.Process.Do(() => _ = host.Core.Operations.Fence(new() { Node = other.Name }, Call));
        }

        script.Wait(13);
        pair._boards.Unplugged.Clear();
        script.Heal();

        script.Throughout(60, () => pair._boards.LastAcceptedMs == 0 && pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Switch_OfTheBoardsRestartsWhileARingWorks_ARequestThatExpiresCanBeWithdrawn(Script script)
    {
        var pair = new FirstDay(script);
        var request = new Microkernel.V1.FenceRequest { Node = pair._idle.Name, Expires = true };
        var core = pair._serving.Core!;
        foreach (var seconds in new[] { 0, pair.Random.Next(6, 100), 200 })
        {
            using var reconnected = new CancellationTokenSource();
            var call = new Calls.CallContext("DRBD", reconnected.Token);
            pair._boards.Unplugged.UnionWith(script.World.Hosts);
            core.Process.Do(() => _ = core.Operations.Fence(request, call));
            script.Wait(seconds);
            pair._boards.Unplugged.Clear();
            script.Wait(10);

            core.Process.Do(reconnected.Cancel);
            script.Throughout(90, () => pair._boards.LastAcceptedMs == 0);
        }

        core.Process.Do(() => _ = core.Operations.Fence(request, Call));
        script.Within(47, () => !pair._idle.HasPower);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Shutdown_ThatLosesItsQuorumForAMoment_GoesOnAsPlanned(Script script)
    {
        var pair = new FirstDay(script);
        script.World.Agents!.Slow = "web";
        script.SetLeave(pair._serving, leave: true);

        pair._idle.Pause(3000);

        script.Within(3, () => !Status(pair._serving).Quorate);
        script.Within(60, () => pair.Serves(pair._idle));
        var events = script.Ask(script.Leader, async core => await core.Get<IKeyValueStore>()
            .RangeAsync(new() { Key = Tables.Events.Begin, RangeEnd = Tables.Events.End }, core.Process.Ended));
        Expect(events.Kvs.All(row => Event.Parser.ParseFrom(row.Value).Code != "QuorumLost"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Switch_RestartsAndOnePortStaysDown_ThatHostIsFencedAndPoweredOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.Unplug(pair._serving);
        pair.Unplug(pair._idle);
        script.Wait(30);

        pair._boards.Unplugged.Remove(pair._idle);

        // A minute, the other's turn and 10 s; up to a round until its own turn; then the board and the starts.
        script.Within(60 + 31 + 10 + 62 + 37, () => pair.Serves(pair._idle) && pair._serving.Boots == 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_CrashesWithoutAQuorum_RestartsInPlaceWithItsDependents(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.Dead.Add(pair._idle);
        Break(pair._idle);
        script.World.Agents!.Failures.Add((pair._serving, ResourceAction.Start));

        pair._site.Services.End(pair._site.Services.Copies.First());

        script.Within(30, () => pair.Serves(pair._serving));
        Expect(pair._site.Services.Stopped is [{ Instance: "web" }]);
        script.Within(15, () => Status(pair._serving).Problems
            .Any(problem => problem.Remedy.Contains("mkctl fence confirm", StringComparison.Ordinal)));
        script.Repair(pair._idle);
        script.Throughout(30, () => pair.Serves(pair._serving));
        Expect(pair._commands.Call(pair._site.Leader!, new MoveRequest { Resource = "shop" }));
        script.Within(60, () => pair.Serves(pair._idle));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_CrashesAfterTheLoneCoreHasRestarted_RestartsInPlace(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.Dead.Add(pair._idle);
        Break(pair._idle);
        script.Wait(10);
        pair._serving.KillCore();
        script.Wait(30);

        pair._site.Services.End(pair._site.Services.Copies.First());

        script.Within(30, () => pair.Serves(pair._serving));
        script.Repair(pair._idle);
        script.Throughout(30, () => pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Quorum_ReturnsInTheMiddleOfARestartInPlace_TheServiceRunsOnce(Script script)
    {
        var pair = new FirstDay(script);
        pair.Unplug(pair._serving);
        pair.Unplug(pair._idle);
        script.World.Agents!.Slow = "web";
        pair._site.Services.End(pair._site.Services.Copies.First());
        pair._site.Wait(pair.Random.Next(6000, 18_000));

        script.Heal();

        pair.ExpectSurvivor();
    }

    [Scenario(2, Hazards.Administration)]
    public static void NodeUp_AfterTheOtherHostWasLostInTheDrain_BringsTheServiceBack(Script script)
    {
        var pair = new FirstDay(script);
        script.World.Agents!.Slow = "web";
        script.SetLeave(pair._serving, leave: true);
        Break(pair._idle);
        script.Wait(10);

        script.SetLeave(pair._serving, leave: false);

        script.Within(25, () => pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutWhileBoardsFail_TheSpareLevelsLeaveOneHostOn(Script script)
    {
        var pair = new FirstDay(script);
        Expect(pair.Apply(pair._serving, string.Join("; ", pair._site.Hosts.Select(host =>
            $"FenceDevice pdu{host.Id} = agent: fence_model, parameters: {{ ip: 10.0.0.{210 + host.Id} }}; "
            + $"FencingLevel spare{host.Id} = node: {host.Name}, level: 2, devices: [{{ device: pdu{host.Id} }}]"))));
        script.Wait(10);
        Boards.RecordTests(script);
        pair.DrawEvidence();
        pair._boards.ActsAfterMs[pair._serving] = pair._boards.ActsAfterMs[pair._idle] = 19_000;
        foreach (var host in pair._site.Hosts.Where(_ => !pair.Random.OneIn(3)))
        {
            pair._boards.FailsAfterMs[$"bmc{host.Id}"] = pair.Random.Next(45_000);
        }

        script.Isolate(pair._idle);

        script.Wait(60);
        pair.ExpectSurvivor();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutAndBoardsDropARequest_TheRetriesLeaveOneHostOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();
        pair._boards.ActsAfterMs[pair._serving] = pair._boards.ActsAfterMs[pair._idle] = 19_000;
        foreach (var host in pair._site.Hosts.Where(_ => !pair.Random.OneIn(3)))
        {
            pair._boards.DropsOffAfterMs[host] = pair.Random.Next(45_000);
        }

        script.Isolate(pair._idle);

        script.Wait(90);
        pair.ExpectSurvivor();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Cable_OfTheIdleHostsLastRingIsPulled_TheServingHostSurvives(Script script)
    {
        var pair = new FirstDay(script);

        // With a direct cable, both lose their carrier.
        script.World.Arbiter.WithoutCarrier.UnionWith(pair.Random.OneIn(2) ? [pair._idle] : script.World.Hosts);
        script.Isolate(pair._idle);

        script.Throughout(120, () => pair.Serves(pair._serving));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Password_IsCorrectedOnTheSurvivor_FencesAndIsStored(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.Password = "new";
        script.Wait(200);
        pair._serving.Pause(ForGoodMs);
        script.Wait(1);
        pair._boards.FailedLogins = 0;
        script.Throughout(60, () => pair._boards.FailedLogins < 3);
        Expect(!pair.Apply(pair._idle, BoardOf(pair._serving, 99)));

        Expect(pair.Apply(pair._idle, "Secret bmc = values: { password: new }"));

        pair.ExpectFencingWithin(10);
        pair._idle.KillCore();
        script.Within(20, () => pair._idle.Core is { Snapshot.Revision: > 0 });
        script.Wait(3);
        script.Ask(pair._idle, core => core.Operations.PowerOn(new() { Node = pair._serving.Name }, Call));
    }

    private static string BoardOf(SimulatedHost host, uint address) =>
        $"FenceDevice bmc{host.Id} = agent: fence_model, parameters: {{ ip: 10.0.0.{address} }}, "
        + "secretParameters: { password: { secret: bmc, key: password } }";

    private bool Apply(SimulatedHost host, string objects) =>
        _commands.Call(host.Core!, new ApplyRequest { Objects = { Stage.Read(objects) } });

    private bool Serves(SimulatedHost host) => _site.Services.Copies.Count(copy => copy.Host == host) == 2;

    private void Unplug(SimulatedHost host)
    {
        _site.Script.Isolate(host);
        _boards.Unplugged.Add(host);
    }

    private void ExpectFencingWithin(int seconds)
    {
        _site.Script.Within(seconds, () => _boards.LastAcceptedMs > 0);
        _site.Script.Within(35, () => Serves(_idle));
    }

    private void ExpectSurvivor()
    {
        _site.Script.Throughout(60, () => _site.Hosts.Any(host => host.HasPower));
        _site.Script.Within(30, () => _site.Hosts.Any(Serves));
    }
}
