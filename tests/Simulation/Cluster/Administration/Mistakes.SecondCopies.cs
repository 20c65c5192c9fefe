using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>Commands that could lead to a second copy of a service, or to a second primary.</summary>
internal sealed partial class Mistakes
{
    [Scenario(2, Hazards.Administration)]
    public static void Cleanup_AfterAFailedStopWhoseRemainsNoMonitorSees_RepeatsTheStop(Script script)
    {
        var site = new Mistakes(script, Blocking);
        site.FailToStopUnseen();

        Expect(site.Call(new CleanupRequest { Resource = "db" }));

        script.Throughout(10, () => site.Places == "");
        script.World.Agents!.Failures.Clear();
        Expect(site.Call(new CleanupRequest { Resource = "db" }));
        script.Within(10, () => site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Cleanup_OfAFailedStopInMaintenance_RepeatsTheStopAfterwards(Script script)
    {
        var site = new Mistakes(script, Blocking);
        site.FailToStopUnseen();
        Expect(site.Apply($"Resource db = {Blocking}, maintenance: true", force: true));

        Expect(site.Call(new CleanupRequest { Resource = "db" }));
        Expect(site.Apply($"Resource db = {Blocking}", force: true));

        script.Throughout(20, () => site.Places == "");
    }

    [Scenario(2, Hazards.Administration)]
    public static void ClusterStart_WhileOneCoreIsSlow_FindsWhatWasStartedThereByHand(Script script)
    {
        var site = Stopped(script);
        var slow = script.World.Hosts.Single(host => host != script.Leader);
        site.Services.Start(slow, "db", "x");
        slow.Pause(1000);

        Expect(site.Call(new SetLeaveRequest { AllNodes = true, Leave = false }));

        script.Throughout(30, () => site.Places == $"x@{slow.Name}");
        Expect(site._site.IsSteady);
    }

    [Scenario(2, Hazards.Administration)]
    public static void NodeUp_AfterAClusterStop_FindsWhatWasStartedByHandOnTheOtherHost(Script script)
    {
        var site = Stopped(script);
        site.Services.Start(site.Second, "db", "x");

        Expect(site.Call(new SetLeaveRequest { Node = "n1", Leave = false }));

        script.Within(40, () => site.Places == "x@n1" && IsDown(site.Second));
    }

    [Scenario(2, Hazards.Administration)]
    public static void NodeUp_WhileTheAgentFailsOnAHostThatStaysDown_StartsTheService(Script script)
    {
        var site = Stopped(script);
        script.World.Agents!.Failures.AddRange(Enumerable.Repeat((site.Second, ResourceAction.Monitor), 100));
        script.World.Agents.Failures.AddRange(Enumerable.Repeat((site.Second, ResourceAction.Stop), 100));

        Expect(site.Call(new SetLeaveRequest { Node = "n1", Leave = false }));

        script.Within(10, () => site.Places == "x@n1" && IsDown(site.Second));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Restore_AfterAFailedStopWhoseRemainsNoMonitorSees_RepeatsTheStop(Script script)
    {
        var site = new Mistakes(script, Blocking);
        var disasters = new Disasters(site._site, site._commands);
        disasters.BackUp();
        site.FailToStopUnseen();

        disasters.Restore(_ => 0);

        script.Throughout(60, () => site.Places == "");
        Expect(site._site.Leader is not null);
    }

    [Scenario(2, Hazards.Administration)]
    public static void AgentTest_Promotion_IsRefusedWhileAnotherNodeClaimsTheRole(Script script)
    {
        const string Replicated = "parameters: { id: x }, clone: { promotable: {} }";
        var site = new Mistakes(script, Replicated);
        script.Within(30, () => site.Services.Copies.Any(copy => copy.IsPromoted));
        Expect(site.Apply($"Resource db = {Replicated}, managed: false"));
        var primary = site.Services.Copies.Single(copy => copy.IsPromoted);
        var replica = site.Services.Copies.Single(copy => !copy.IsPromoted);

        Expect(!site.TestAgent(replica.Host, "promote"));

        primary.IsPromoted = false;
        Expect(site.TestAgent(primary.Host, "demote"));
        script.Wait(2);
        Expect(site.TestAgent(replica.Host, "promote") && !site.TestAgent(primary.Host, "promote"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Recovery_OfANodeThatMissedChanges_DropsAgentsMarksAndLeases(Script script)
    {
        var site = new Mistakes(script);
        var mark = new Microkernel.Node.V1.AttributeRecord { Value = "SYNC", Lasting = true, Driver = "ocf" };
        var key = ByteString.CopyFromUtf8("/lock");
        script.Insist("writes a mark and a lock", async core =>
        {
            await core.Get<StateWriter>().CommitAsync(new([Tables.Attributes.Put(new("n2", "data"), mark)]), default);
            var lease = await core.Get<IKeyValueStore>().LeaseGrantAsync(new() { TTL = 3600 });
            await core.Get<IKeyValueStore>().PutAsync(new() { Key = key, Lease = lease.ID });
        });

        new Disasters(site._site, site._commands).Recover(script.World.Random);

        script.Within(30, () => site.Places != "");
        var left = script.Ask(
            script.Leader, core => core.Get<IKeyValueStore>().RangeAsync(new RangeRequest { Key = key }).AsTask());
        Expect(left.Count == 0 && !script.Leader.Core!.Snapshot.Attributes.ContainsKey(new("n2", "data")));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_DeclaredAgainWithItsUniqueParameter_IsRefused(Script script)
    {
        MarkIdAsUnique(script);
        var site = new Mistakes(script);

        Expect(!site.Apply("Resource other = parameters: { id: x, verbose: 'yes' }"));
        Expect(site.Apply("Resource other = parameters: { id: y }"));
        Expect(!site.Apply("Resource other = parameters: { id: x }"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_StoredUnderTwoNames_IsReportedAndRunsOnceAfterAMove(Script script)
    {
        var site = WithStoredAlias(script, isOneService: true);

        Expect(site.Call(new MoveRequest { Resource = "other", Node = "n2" }));

        script.Wait(60);
        Expect(site.Services.Copies.Count() == 1 && !Reports(site.First, "MK-ACTION-REFUSED"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Services_WhoseAgentMarksTooMuchAsUnique_StillRunApart(Script script)
    {
        var site = WithStoredAlias(script, isOneService: false);

        Expect(site.Call(new MoveRequest { Resource = "other", Node = "n2" }));

        script.Within(20, () => site.Places == "x@n1 x@n2");
    }

    private static Mistakes Stopped(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Call(new SetLeaveRequest { AllNodes = true, Leave = true }));
        script.Within(30, () => site._site.Leader is not null && script.World.Hosts.All(IsDown));
        script.Wait(5);
        return site;
    }

    private static Mistakes WithStoredAlias(Script script, bool isOneService)
    {
        var site = new Mistakes(script);
        site.Services.AreThings = isOneService;
        Expect(site.Apply("Resource other = parameters: { id: x }; Location b = resource: other, node: n1, score: 10"));
        MarkIdAsUnique(script);
        script.Leader.KillCore();
        script.Within(60, () => Reports(site.First, "MK-SAME-SERVICE") && site._site.IsSteady);
        Expect(site.Services.Stopped.Count == 0 && site.Apply("Resource unrelated = targetRole: Stopped"));
        return site;
    }

    private static void MarkIdAsUnique(Script script)
    {
        foreach (var host in script.World.Hosts)
        {
            host.Traits["model:plain"] = new() { IdentifyingParameters = { ["id"] = "" } };
        }
    }

    private void FailToStopUnseen()
    {
        _site.World.Agents!.Failures.AddRange(Enumerable.Repeat((First, ResourceAction.Stop), 1000));
        Expect(Apply("Node n1 = standby: true"));
        Services.End(Services.Copies.Single());
    }

    private bool TestAgent(SimulatedHost host, string action) => _site.Ask(
        host.Core!, () => host.Core!.Get<Microkernel.Api.Operations.AgentCommandRunner>().InstructAsync(
            new() { Resource = "db", Command = "test", Arguments = { ["action"] = action } }));
}
