using Microkernel.Api.Services;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using MemberState = Microkernel.Node.V1.MemberState;

namespace Simulation.Cluster.Administration;

/// <summary>The mistakes of draining nodes and restarting resources.</summary>
internal sealed partial class Mistakes
{
    [Scenario(2, Hazards.Administration)]
    public static void Recovery_OfANodeThatWasDown_TakesItBackIntoService(Script script)
    {
        var site = new Mistakes(script);
        script.ShutDown(site.Second);
        Break(site.First);
        script.Repair(site.Second);
        script.Wait(9);
        script.Recover(site.Second);
        script.Within(30, () => site.Places == "x@n2");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Restart_HeldBackByACloneInMaintenance_StopsNothingWhileThatIsProbedAgain(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource web = parameters: { id: y }, clone: {}; Order after = first: db, then: web");
        site.Apply("Node n3 = maintenance: true");
        site.Apply("Resource db = parameters: { id: z }", force: true);
        site.Services.Stopped.Clear();

        Expect(site.Call(new RefreshRequest { Resource = "web", Node = "n3" }));

        Expect(site.Services.Stopped.Count == 0);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Clone_KeptFromUnpromotedInstances_DoesNotStartWhileThePromotedOneIsProbed(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, clone: { promotable: {} }");
        site.Apply("Resource web = parameters: { id: y }, clone: {}; "
            + "Colocation apart = resource: web, with: db, withRole: Unpromoted, score: -INFINITY");
        site.Services.Stopped.Clear();

        site.Call(new RefreshRequest { Resource = "db", Node = "n1" });
        site.Call(new RefreshRequest { Resource = "db", Node = "n2" });

        Expect(site.Services.Stopped.Count == 0);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Instance_OfAUniqueCloneThatIsFoundTwice_IsReported(Script script)
    {
        const string Clone = "parameters: { id: x }, clone: { max: 2, globallyUnique: true }";
        var site = new Mistakes(script, Clone);
        site.Apply($"Resource db = {Clone}, managed: false, requires: Quorum");
        Expect(!Reports(site.First, "MK-RESOURCE-MULTIPLE"));

        site.Services.Start(site.Second, site.Services.Copies.Single(copy => copy.Host == site.First).Instance, "x");
        site.Call(new RefreshRequest { Resource = "db" });

        Expect(Reports(site.First, "MK-RESOURCE-MULTIPLE"));
    }

    [Scenario(4, Hazards.Administration)]
    public static void Node_ToWhichAServiceWasMovedByHand_IsNotGivenUpUnprobed(Script script)
    {
        var site = new Mistakes(script);
        var host = script.World.Hosts.Last(one => one != script.Leader);
        site.Apply("Node n1 = maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(host, "db", "x");

        Expect(!site.Apply($"Node {host.Name} = role: Witness"));
        site.Call(new SetLeaveRequest { Node = host.Name, Leave = true, Force = true });
        site.Apply("Node n1 =");

        script.Within(30, () => site.Services.Copies.Count() == 1 && site.Places != $"x@{host.Name}");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Node_RemovedWhileItsHeartbeatsArrive_IsNotHeardForEver(Script script)
    {
        var site = new Mistakes(script);
        var peers = site.First.Core!.Get<Microkernel.Kernel.State.PeerTable>();
        var node = script.Leader.Name == "n4" ? "n3" : "n4";
        Expect(peers.Find(node) is not null);

        Expect(site.Call(new RemoveNodeRequest { Node = node, WithReferences = true }));

        script.Within(20, () => peers.Find(node) is null);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Node_ThatIsDownWhenAnotherVoterIsLost_MayNotBeSwitchedOff(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Node n2 = leave: true"));
        script.Within(20, () => Status(site.First).Nodes[1].MayPowerOff);
        Break(script.World.Hosts[2]);
        script.Within(20, () => Status(site.First).Nodes[1] is { MayPowerOff: false, NeededForQuorum: true });
        script.Within(30, () => Status(site.First).Nodes[2].State == NodeState.Offline);
        script.Repair(script.World.Hosts[2]);
        script.Within(60, () => Status(site.First).Nodes[1] is { MayPowerOff: true, NeededForQuorum: false });
    }

    [Scenario(2, Hazards.Administration)]
    public static void Node_ThatIsTheLastUsableOne_IsDrainedOnlyByForceOrAShutdown(Script script)
    {
        var site = new Mistakes(script);
        foreach (var field in (string[])["maintenance", "standby", "leave"])
        {
            Expect(site.Apply($"Node n2 = {field}: true") && !site.Apply("Node n1 = standby: true"));
            Expect(!site.Call(new SetLeaveRequest { Node = "n1", Leave = true }) && site.Places == "x@n1");
        }
        Expect(site.Apply("Node n1 = standby: true", force: true) && site.Places == "");
        Expect(site.Apply("Node n1 =") && site.Places == "x@n1");
        Expect(site.Call(new SetLeaveRequest { AllNodes = true, Leave = true }) && site.Places == "");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Node_ThatKeepsADeletedResource_SaysWhyItIsNotDrained(Script script)
    {
        var site = new Mistakes(script);
        site._commands.Change(Kind.Cluster, "cluster", found => found.Cluster.StopOrphans = false);
        Expect(site.Delete("Resource db; Location home") && !site.Apply("Node n1 = leave: true"));
        Expect(site.Apply("Node n1 = standby: true", force: true) && site.Places == "x@n1");
        Expect(Status(site.First).Pending.Single().Obstacle.Contains("stopOrphans", StringComparison.Ordinal));
        site._commands.Change(Kind.Cluster, "cluster", found => found.Cluster.StopOrphans = true);
        script.Within(20, () => site.Places == "" && Status(site.First).Pending.Count == 0);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Restart_WhoseFileCannotBeWritten_IsRefusedAndTheRepairIsNot(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("File b = path: /read-only/b, text: x; Resource db = parameters: { id: x }, files: [b]"));
        Expect(!site.Call(new RestartRequest { Resources = { "db" } }) && site.Places == "x@n1");
        Expect(site.Apply("File b = path: /etc/b, text: x; Resource db = parameters: { id: y }, files: [b]"));
        script.Within(30, () => site.Services.Copies.ToList() is [{ Id: "y" }]);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Edit_OfAPrimaryWhileAHostInMaintenanceIsLost_IsRefusedUntilThatIsConfirmedOff(Script script)
    {
        const string Roles = "clone: { promotable: { max: 1 } }";
        var site = new Mistakes(script, $"parameters: {{ id: x }}, {Roles}");
        var primary = site.Services.Copies.Single(copy => copy.IsPromoted);
        var lost = primary.Host == site.Second ? site.First : site.Second;
        site.LoseInMaintenance(lost);

        Expect(!site.Apply($"Resource db = parameters: {{ id: x, other: y }}, {Roles}"));
        Expect(primary.IsPromoted && site.Services.Copies.Contains(primary));
        Expect(site.Call(new ConfirmFencedRequest { Node = lost.Name }));
        Expect(site.Apply($"Resource db = parameters: {{ id: x, other: y }}, {Roles}"));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Dependency_ThatCannotStartWhileAHostInMaintenanceIsLost_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        site.LoseInMaintenance(site.Second);

        foreach (var tie in (string[])
            [
                "Group both = members: [disk, db]", "Order after = first: disk, then: db",
                "Colocation with = resource: db, with: disk, score: INFINITY",
            ])
        {
            site.Apply($"Resource disk = parameters: {{ id: y }}; {tie}");
            Expect(site.Places == "x@n1");
        }
        Expect(site.Apply("Resource db = parameters: { id: x }, targetRole: Stopped") && site.Places == "");
    }

    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Move_ToAHostWhoseDriverHasEnded_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        site.Second.BreakDriver(DriverKind.Agents);
        script.Wait(5);

        Expect(!site.Call(new MoveRequest { Resource = "db", Node = "n2" }));
        Expect(!site.Apply("Resource db = parameters: { id: y }"));
        Expect(site.Apply("Node n2 = maintenance: true") && !site.Call(new RestartRequest { Resources = { "db" } }));
        Expect(site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Stop_OnAHostWhoseDriverHasEnded_IsRefusedAndFencesNobody(Script script)
    {
        var site = new Mistakes(script);
        site.First.BreakDriver(DriverKind.Agents);
        script.Wait(5);

        Expect(!site.Call(new RestartRequest { Resources = { "db" } }) && !site.Apply("Node n1 = standby: true"));
        site.First.RemoveDriver(DriverKind.Agents);
        script.Throughout(70, () => site.Places == "x@n1" && Reports(site.First, "MK-DRIVER-UNREACHABLE"));
        Expect(!site.Call(new RestartRequest { Resources = { "db" } }));
    }

    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Service_ThatPrefersAHostWhoseDriverHasEnded_MovesOnlyWhenThatIsBack(Script script)
    {
        var site = new Mistakes(script);
        site.Second.BreakDriver(DriverKind.Agents);
        script.Wait(20);

        Expect(!site.Apply("Location one = resource: db, node: n1, score: -INFINITY; "
            + "Location three = resource: db, node: n3, score: -INFINITY"));
        Expect(site.Apply("Location there = resource: db, node: n2, score: INFINITY", force: true));

        script.Throughout(60, () => site.Services.Stopped.Count == 0);
        site.Second.BreakDriver(null);
        script.Within(30, () => site.Places == "x@n2");
    }

    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Move_ToAHostWhoseDriverWasRemoved_StopsNothing(Script script)
    {
        var site = new Mistakes(script);
        script.Wait(30);
        site.Second.RemoveDriver(DriverKind.Agents);
        script.Wait(10);

        site.Call(new MoveRequest { Resource = "db", Node = "n2" });

        script.Throughout(20, () => site.Services.Stopped.Count == 0);
        Expect(site.Apply("Resource db = parameters: { id: y }") && site.Places == "y@n1");
    }

    [Scenario(3, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void Service_MovedByHandToAHostWhoseDriverHasEnded_StartsNowhereUntilThatHasLooked(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource db = parameters: { id: x }, maintenance: true");
        site.Second.BreakDriver(DriverKind.Agents);
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");
        script.Wait(70);

        site.Apply("Resource db = parameters: { id: x }");
        script.Throughout(90, () => site.Places == "x@n2");
        Expect(Reports(site.First, "MK-DRIVER-UNREACHABLE"));
        site.Second.KillCore();
        script.Throughout(90, () => site.Places == "x@n2");
        Expect(Reports(site.First, "MK-DRIVER-MISSING"));
        site.Second.BreakDriver(null);
        script.Within(60, () => Status(site.First).Resources.Single().Nodes is ["n2"]);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Dependent_WhileTheNodeOfItsDependencyIsProbed_StartsOnlyOnce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource slow = parameters: { id: y }; Location there = resource: slow, node: n1, score: 10");
        site.Apply("Resource slow = parameters: { id: y }, maintenance: true");
        script.World.Agents!.Slow = "slow";

        Expect(site.Apply("Resource slow = parameters: { id: y }; Node n1 = standby: true; "
            + "Resource web = parameters: { id: z }; Order after = first: db, then: web"));

        script.Within(60, () => site.Services.Copies.Count(copy => copy.Host != site.First) == 3);
        Expect(site.Services.Stopped.All(copy => copy.Instance != "web"));
    }

    [Scenario(4, Hazards.Administration)]
    public static void Edit_DuringWhoseCheckANodeIsLost_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(script.World.Hosts.Last(host => host.Core != site._site.Leader));
        script.Wait(1);

        Expect(!site.Apply("Resource db = parameters: { id: y }") && site.Places == "x@n1");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Clone_AtItsLimitUntilANodeIsFenced_WaitsWithoutBlamingThePlanner(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, clone: { max: 2 }, requires: Nothing");
        var second = site.Services.Copies.Single(copy => copy.Host != site.First).Host;
        script.World.Agents!.Failures.Add((second, Microkernel.Driver.V1.ResourceAction.Stop));
        script.World.Moods.Power = PowerMood.Refuses;

        Expect(site.Apply("Location there = resource: db, node: n4, score: INFINITY"));

        script.Throughout(10, () => !Reports(site.First, "MK-ACTION-REFUSED"));
        script.World.Moods.Mend();
        script.Within(60, () => site.Places == "x@n1 x@n4");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Deletion_OfTheLastRingIsRefused_AndOfAFencingLevelWarns(Script script)
    {
        var site = new Mistakes(script);

        Expect(IsRefused(() => Delete("Ring", "ring")));
        Expect(Delete("FencingLevel", "n1").Warnings.Count == 1);

        DeleteResponse Delete(string kind, string name)
        {
            var request = new DeleteRequest { Objects = { new ObjectReference { Kind = kind, Name = name } } };
            return script.Ask(site.First, core => core.Create<ObjectServiceImpl>().Delete(request, Script.Call));
        }
    }

    private void LoseInMaintenance(SimulatedHost host)
    {
        Expect(Apply($"Node {host.Name} = maintenance: true"));
        _site.Script.World.Moods.Power = PowerMood.Refuses;
        Break(host);
        _site.Script.Within(60, () => _site.Leader?.Snapshot.Members[host.Name].State == MemberState.Unclean);
    }

    private bool WouldRefuse(GetPlanRequest request) => _site.Script
        .Ask(First, core => core.Operations.GetPlan(request, Script.Call)).Notices.Any(one => one.Code == "refused");
}
