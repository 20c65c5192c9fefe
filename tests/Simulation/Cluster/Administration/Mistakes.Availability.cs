using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>Ordinary commands that once cost a healthy service or a host, although the cluster knew better.</summary>
internal sealed partial class Mistakes
{
    private const string Blocking = "parameters: { id: x }, operations: [{ operation: Stop, onFail: Block }]";

    private bool IsNobodyFenced => _site.World.Hosts.All(host => host is { HasPower: true, Boots: 1 });

    [Scenario(2, Hazards.Administration)]
    public static void Hold_SetByACommand_OutlastsAManifestThatIsSilent(Script script)
    {
        var site = new Mistakes(script);
        site.Call(new SetStandbyRequest { Node = "n1", Standby = true });
        script.Change(Kind.Resource, "db", found => found.Resource.TargetRole = TargetRole.Stopped);

        Expect(site.Apply("Node n1 =; Resource db = parameters: { id: x }") && site.Places == "");
        Expect(site.Apply("Resource db = parameters: { id: x }, targetRole: Started") && site.Places == "x@n2");
        Expect(site.Apply("Node n1 = standby: false; Node n2 = standby: true") && site.Places == "x@n1");
        Expect(site.Apply("Node n1 = standby: true; Node n2 =") && site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Host_RebootsInItsMaintenance_ItsServiceStaysReserved(Script script)
    {
        var site = new Mistakes(script);
        script.Wait(15);
        site.Apply("Node n1 = maintenance: true");

        Break(site.First);
        script.Throughout(40, () => site.Places == "");
        script.Repair(site.First);
        script.Throughout(40, () => site.Places == "");

        Expect(Reports(site.Second, "MK-CLAIM-KEPT"));
        Expect(site.Apply("Node n1 =") && site.Services.Copies.Count() == 1);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Slip_ThatItsAgentRefuses_IsCorrectedWithoutAFencing(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Refused = "slip";
        site.Apply("Resource vip = parameters: { id: slip }");
        script.Wait(20);

        site.Apply("Resource vip = parameters: { id: y }");

        Expect(site.Services.Copies.Count() == 2 && site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void FailedStop_OutlastsItsCore_UntilAnOperatorConfirmsIt(Script script)
    {
        var site = new Mistakes(script, Blocking);
        script.World.Agents!.Failures.Add((site.First, ResourceAction.Stop));
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });
        site.Services.End(site.Services.Copies.Single());

        site.First.KillCore();
        script.Throughout(30, () => site.Places == "");

        site.Call(new CleanupRequest { Resource = "db", Node = "n1", ConfirmStopped = true });
        Expect(site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Migration_Fails_TheGuestKeepsRunningAndMigratesLater(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, allowMigrate: true");
        script.World.Agents!.Failures.Add((site.First, ResourceAction.MigrateTo));

        site.Call(new SetStandbyRequest { Node = "n1", Standby = true });

        Expect(site.Places == "x@n1");
        script.Within(40, () => site.Places == "x@n2");
        Expect(site.Services.Stopped.Count == 0);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Migration_EndsAfterItWasGivenUp_TheGuestIsFoundThere(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, allowMigrate: true");
        script.World.Agents!.Failures.Add((site.First, ResourceAction.MigrateTo));
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });
        site.Call(new CancelRequest { Name = "db" });

        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");

        script.Throughout(60, () => site.Services.Copies.Count() == 1);
    }

    [Scenario(4, Hazards.Administration)]
    public static void Node_CannotTakeOver_IsRefusedForAMoveAndAvoidedInARecovery(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Location next = resource: db, node: n2, score: 5");
        var obstacle = new Transaction().Put(
            Tables.Attributes, new("n2", "obstacle:db"), new() { Value = "MK-TEST it lacks a file", Lasting = true });
        script.Ask(script.Leader, core => core.Get<StateWriter>().CommitAndWaitAsync(obstacle, default));

        Expect(!site.Call(new MoveRequest { Resource = "db", Node = "n2" }) && site.Places == "x@n1");
        Expect(site.WouldRefuse(new() { Moves = { new MoveRequest { Resource = "db", Node = "n2" } } }));
        Expect(Status(site.Second).Resources.Single().Obstacles.Single().Code == "MK-TEST");
        Expect(site._site.Plan(new() { Explain = "db" }).Explanations.Single().Obstacles.Single().Node == "n2");
        Expect(site._site.Plan(new() { LostNodes = { "n1", "n3", "n4" } }).Notices
            .Any(notice => notice.Code == "cannot-take-over"));
        Break(site.First);
        script.Within(60, () => site.Places is "x@n3" or "x@n4");
        Expect(site.Call(new MoveRequest { Resource = "db", Node = "n2", Force = true }));
        script.Within(30, () => site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Edit_ThatFitsNoNode_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n1 = utilization: { memory: 4 }; Node n2 = utilization: { memory: 4 }");

        Expect(!site.Apply("Resource db = parameters: { id: x }, utilization: { memory: 8 }") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Deletion_OfAnUnmanagedServiceThatRuns_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        site.Delete("Location home");
        site.Apply("Resource db = parameters: { id: x }, managed: false");

        Expect(!site.Call(new DeleteRequest { Objects = { new ObjectReference { Kind = "Resource", Name = "db" } } }));
        Expect(site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Replacement_WithTheSameAgent_StartsAfterWhatItReplacesHasStopped(Script script)
    {
        var site = new Mistakes(script);
        site.Delete("Location home");
        script.World.Agents!.Slow = "db";

        site._commands.Call(site._site.Leader!, new ApplyRequest
        {
            Objects = { Stage.Read("Resource next = parameters: { id: y }") },
            Prune = { new ObjectReference { Kind = "Resource", Name = "db" } },
        });

        script.Throughout(30, () => site.Services.Copies.Count() < 2);
        Expect(site.Services.Copies.Single().Id == "y");
    }

    [Scenario(2, Hazards.Administration)]
    public static void File_RemovedJustBeforeAStop_IsRestoredForIt(Script script)
    {
        var site = new Mistakes(script, ByFile);
        script.World.Agents!.StopNeedsItsFile = true;

        site.First.Files.Remove("/etc/one");
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });

        Expect(site.Places == "x@n2" && site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void File_LostTogetherWithItsService_TheStopUsesAStandIn(Script script)
    {
        var site = new Mistakes(script, ByFile);
        script.World.Agents!.StopNeedsItsFile = true;

        site.First.ReadOnlyPath = "/etc";
        site.First.Files.Remove("/etc/one");
        site.Services.End(site.Services.Copies.Single());

        script.Within(60, () => site.Places == "x@n2");
        Expect(site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void File_ChangedSinceAStart_KeepsItsContentsDuringTheStop(Script script)
    {
        var site = new Mistakes(script, ByFile);
        site.Apply("File a = path: /etc/one, text: y");
        script.World.Agents!.Slow = "db";

        site._commands.Call(site._site.Leader!, new MoveRequest { Resource = "db", Node = "n2" });

        script.Throughout(60, () => site.First.Files["/etc/one"] == "y");
        Expect(site.Places == "y@n2");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Host_ThatIsDownOrLacksAFile_IsReportedAsUnknown(Script script)
    {
        var site = new Mistakes(script, ByFile);
        Expect(Status(site.First).Resources.Single().UnknownOn.Count == 0);

        site.Second.ReadOnlyPath = "";
        site.Apply("Node n3 = leave: true");

        script.Within(30, () => Status(site.First).Resources.Single().UnknownOn.Keys.SequenceEqual(["n2", "n3"]));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Drain_WithoutRoomElsewhere_NeedsForceEvenIfAPriorityDecides(Script script)
    {
        var site = new Mistakes(script);
        const string Large = "utilization: { memory: 6 }";
        site.Apply("Node n1 = utilization: { memory: 10 }; Node n2 = utilization: { memory: 10 }; "
            + $"Resource db = parameters: {{ id: x }}, {Large}; Resource web = parameters: {{ id: y }}, {Large}");

        Expect(!site.Call(new SetStandbyRequest { Node = "n1", Standby = true }));
        Expect(!site.Apply("Node n1 = utilization: { memory: 4 }") && site.Places == "x@n1 y@n2");
        site.Apply($"Resource db = parameters: {{ id: x }}, {Large}, priority: 1");
        Expect(!site.Call(new SetStandbyRequest { Node = "n1", Standby = true }));
        Expect(site.Call(new SetStandbyRequest { Node = "n1", Standby = true, Force = true }) && site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Ban_WhileTheOtherNodeCannotStartIt_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Failures.Add((site.Second, ResourceAction.Start));
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });
        site.Call(new CancelRequest { Name = "db" });
        script.Within(20, () => site.Places == "x@n1");

        Expect(!site.Apply("Location away = resource: db, node: n1, score: -INFINITY") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Drain_OfTheOnlyNodeThatAServiceMayUse_IsAccepted(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Location pinned = resource: db, node: n2, score: -INFINITY");

        Expect(site.Call(new SetStandbyRequest { Node = "n1", Standby = true }) && site.Places == "");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Edit_OfAServiceThatOnlyItsStickinessKeeps_RestartsItWhereItRuns(Script script)
    {
        var site = new Mistakes(script);
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });

        site.Apply("Resource db = parameters: { id: y }");

        Expect(site.Places == "y@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Slip_WithWhichProbeAndStopFail_CostsNoHost(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Failures.AddRange(
            [(site.Second, ResourceAction.Monitor), (site.Second, ResourceAction.Stop)]);
        site.Apply("Resource db = parameters: { id: slip }");
        script.Wait(20);

        site.Apply("Resource db = parameters: { id: y }");

        script.Within(30, () => site.Services.Copies.SingleOrDefault()?.Id == "y");
        Expect(site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Drain_OfTheLastHostWhileAServiceMovesThere_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Slow = "db";
        site._commands.Call(site._site.Leader!, new SetStandbyRequest { Node = "n1", Standby = true });

        Expect(!site.Call(new SetStandbyRequest { Node = "n2", Standby = true }));
        script.Within(30, () => site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Drain_OfAPrimaryWhoseReplicaHasNoScore_IsRefused(Script script)
    {
        script.World.Agents!.OutOfSync = script.World.Hosts[1];
        var site = new Mistakes(script, "parameters: { id: x }, clone: { promotable: {} }");
        script.Within(30, () => site.Services.Copies.Any(copy => copy.IsPromoted));

        Expect(!site.Call(new SetStandbyRequest { Node = "n1", Standby = true }));
        Expect(site.Call(new RestartRequest { Resources = { "db" } }));
    }
}
