using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>Two healthy hosts lose each other, and each sees any evidence, independently of the other.</summary>
internal sealed partial class FirstDay
{
    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutAndEachHostSeesAnyEvidence_OneStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();

        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutAndACoreRestartsAtAnyTime_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();

        script.Isolate(pair._idle);
        pair._site.Wait(pair.Random.Next(60_000));
        pair.Random.Pick(script.World.Hosts).KillCore();

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutAndAHostFreezesWhileItWaits_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();
        var frozen = pair.Random.Pick(script.World.Hosts);
        pair._boards.DropsOffAfterMs[frozen] = pair.Random.Next(15_000);

        script.Isolate(pair._idle);
        script.Wait(12);
        frozen.Pause(pair.Random.Next(60_000));

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutWhileTheOrderChanges_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script);
        pair.DrawEvidence();
        var leader = script.Leader.Core!;
        var change = pair.Random.Pick<string>(
        [
            $"Node {pair._idle.Name} = standby: true",
            $"Location home = resource: shop, node: {pair._idle.Name}, score: INFINITY",
            $"Node {pair._serving.Name} = standby: true",
        ]);
        var commits = pair.Random.Next(1, 8);
        leader.Get<ClusterTracker>().Changed += () =>
        {
            if (--commits == 0)
            {
                script.Isolate(pair._idle);
            }
        };

        pair._commands.Call(leader, new ApplyRequest { Objects = { Stage.Read(change) }, Force = true });
        script.Wait(5);
        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Rings_AreCutAndUntestedBoardsNeedMostOfTheirTimeout_OneHostStaysOn(Script script)
    {
        var pair = new FirstDay(script, areBoardsTested: false);
        pair.DrawEvidence();
        pair._site.Hosts.ToList().ForEach(host => pair._boards.ActsAfterMs[host] = pair.Random.Next(20_000, 55_000));

        script.Isolate(pair._idle);

        pair.ExpectOneFencing();
    }

    [Scenario(2, Hazards.Administration)]
    public static void Ports_AreIsolatedWhileTheIdleHostCouldNotServe_TheServingHostSurvives(Script script)
    {
        var pair = new FirstDay(script);
        var (serving, idle) = (pair._serving.Name, pair._idle.Name);
        Expect(pair.Apply(pair._serving, pair.Random.Pick<string>(
        [
            $"Node {idle} = standby: true",
            $"Location ban = resource: web, node: {idle}, score: -INFINITY",
            $"Node {serving} = attributes: {{ licence: one }}; Location licensed = resource: web, rules: [{{ score: "
                + "-INFINITY, when: { terms: [{ attribute: { attribute: licence, comparison: NotDefined } }] } }]",
        ])));
        script.Wait(3);

        script.Isolate(pair._idle);

        script.Throughout(90, () => pair._serving.HasPower);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Password_IsCorrectedAfterAPanic_TheSurvivorFencesInItsNextTurn(Script script)
    {
        var pair = new FirstDay(script);
        pair._boards.Password = "new";
        pair._serving.Pause(ForGoodMs);
        pair.Unplug(pair._serving);
        script.Wait(pair.Random.Next(20, 60));

        Expect(pair.Apply(pair._idle, "Secret bmc = values: { password: new }"));

        pair.ExpectFencingWithin(70);
    }

    private void DrawEvidence()
    {
        _boards.GetArpReplies.UnionWith(_site.Hosts.Where(_ => Random.OneIn(2)));
        _site.World.Arbiter.WithoutCarrier.UnionWith(_site.Hosts.Where(_ => Random.OneIn(4)));
    }

    private void ExpectOneFencing()
    {
        _site.Script.Within(300, () => _site.Hosts.Any(host => !host.HasPower));
        _site.Script.Throughout(70, () => _site.Hosts.Any(host => host.HasPower));
    }
}
