using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using RecordedState = Microkernel.Node.V1.RecordedState;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>The trouble of one resource, which must cost neither a healthy service nor a host's power.</summary>
internal sealed partial class Mistakes
{
    private const string Report = "Resource report = parameters: { id: r }";
    private const string ReportAtHome = $"{Report}; Location desk = resource: report, node: n1, score: 10";

    private HashSet<(string, ResourceAction)> Broken => _site.World.Agents!.Broken;

    private bool IsDbUntouched => IsNobodyFenced && StopsOf("db") == 0;

    [Scenario(2, Hazards.Administration)]
    public static void Stop_ThatFailsForAFewSeconds_IsRepeated(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Failures.AddRange(Enumerable.Repeat((site.First, ResourceAction.Stop), 3));

        Expect(site.Call(new MoveRequest { Resource = "db", Node = "n2" }));

        script.Within(30, () => site.Places == "x@n2");
        Expect(site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_OfADisabledResourceFails_BlocksOnlyThatUntilARetrySucceeds(Script script)
    {
        var site = WithUnstoppableReport(script);

        Expect(site.Apply($"{Report}, targetRole: Stopped"));

        script.Throughout(90, () => site.IsDbUntouched);
        site.Services.End(site.Services.Find(site.First, "db", "x")!);
        script.Within(30, () => site.Places == "r@n1 x@n1");
        site.Broken.Clear();
        script.Within(300, () => site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_OfWhatNeverStartedFails_FencesNobody(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.UnionWith([("report", ResourceAction.Start), ("report", ResourceAction.Stop)]);

        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));

        script.Throughout(90, () => site.IsDbUntouched);
        Expect(site.Call(new CleanupRequest { Resource = "report" }));
        script.Throughout(90, () => site.IsDbUntouched);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_FailsAndTheOtherHostCanTakeAll_TheHostIsDrainedFencedAndPoweredOn(Script script)
    {
        var site = WithUnstoppableReport(script);

        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));

        script.Within(90, () => !site.IsNobodyFenced);
        Expect(site.StopsOf("db") == 1 && site.Places == "x@n2");
        script.Within(90, () => site.Places == "x@n2 r@n2" && site.First.Boots == 2 && site._site.IsSteady);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_FailsAndTheSwitchThenRefusesForAWhile_TheHostIsStillPoweredOn(Script script)
    {
        var site = WithUnstoppableReport(script);
        script.World.Moods.RefusesPowerOn = true;
        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));
        script.Within(90, () => site.Places == "x@n2 r@n2");

        script.Throughout(40, () => !site.First.HasPower);
        script.World.Moods.RefusesPowerOn = false;

        script.Within(90, () => site.First.Boots == 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_IsCleanedUpWhileASlowBoardFencesForIt_TheHostIsStillPoweredOn(Script script)
    {
        var site = WithUnstoppableReport(script);
        var boards = new SimulatedBoards(script.World) { ActsAfterMs = { [site.First] = 4000 } };
        script.World.Moods.Boards = boards;
        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));
        script.Within(90, () => boards.LastAcceptedMs > 0);

        Expect(site.Call(new CleanupRequest { Resource = "report" }));

        script.Within(90, () => site.Places == "x@n2 r@n2" && site.First.Boots == 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_FailsBesideAServiceThatCannotMove_CallsAPerson(Script script)
    {
        var site = WithUnstoppableReport(script);
        Expect(site.Apply("Location only = resource: db, node: n2, score: -INFINITY"));

        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));

        script.Throughout(120, () => site.IsDbUntouched);
        Expect(Status(site.Second).Problems.Any(one => one.Message.Contains("take db over", StringComparison.Ordinal)));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_FailsAndADrainedServiceCannotStartElsewhere_ItReturnsForGood(Script script)
    {
        var site = WithUnstoppableReport(script);
        script.World.Agents!.Failures.AddRange(Enumerable.Repeat((site.Second, ResourceAction.Start), 100));

        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));

        script.Throughout(180, () => site.IsNobodyFenced && site.StopsOf("db") <= 1);
        Expect(site.Places == "r@n1 x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Version_ThatWasReplacedInMaintenance_IsAdopted(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Resource db = parameters: { id: y }, maintenance: true"));
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.First, "db", "y");
        script.World.Agents!.Refused = "x";

        Expect(site.Apply("Resource db = parameters: { id: y }"));

        script.Throughout(90, () => site.IsDbUntouched && site.Places == "y@n1");
        Expect(!Reports(site.First, "MK-RESOURCE-FAILED"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Member_ThatStartsNowhere_MovesItsGroupAtMostOnce(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.Add(("report", ResourceAction.Start));

        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));

        script.Throughout(200, () => site.StopsOf("db") <= 1);
        site.Broken.Clear();
        script.Within(300, () => site.Services.Copies.Count() == 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Service_CrashesOnTheBusierHost_RestartsThere(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply(ReportAtHome) && site.Delete("Location home"));

        site.Services.End(site.Services.Find(site.First, "db", "x")!);

        script.Within(30, () => site.Places == "r@n1 x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Migration_ThatKeepsFailing_InterruptsItsCompanionOnce(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, allowMigrate: true");
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));
        site.Broken.Add(("db", ResourceAction.MigrateTo));

        Expect(site.Apply("Location home = resource: db, node: n2, score: 900"));

        script.Throughout(150, () => site.IsDbUntouched && site.StopsOf("report") <= 1);
        Expect(site.Places == "x@n1 r@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Node_DeclaredBeforeItsHostIsInstalled_HoldsUpNoRecovery(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Node future ="));

        site.Services.End(site.Services.Copies.Single());

        script.Within(30, () => site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Members_ThatLeaveADisabledGroup_StayDisabled(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply($"{Report}; Group shop = members: [db, report], targetRole: Stopped"));

        Expect(site.Apply("Group shop = members: [db], targetRole: Stopped") && site.Delete("Group shop"));

        script.Throughout(10, () => site.Places == "");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_ThatWaitsForItsTurnWhenMaintenanceBegins_DoesNotBegin(Script script)
    {
        var site = new Mistakes(script);
        var throttle = site.First.Core!.Get<Microkernel.Kernel.Throttling.ActionThrottle>();
        site.First.Core.Process.Do(() => _ = Task.WhenAll(Enumerable.Range(0, 2 * throttle.Limit)
            .Select(_ => throttle.EnterAsync(Microkernel.Kernel.Throttling.ActionUrgency.AtOnce, default))));
        Expect(site._commands.Call(site.First.Core, new MoveRequest { Resource = "db", Node = "n2" }));
        script.Wait(1);

        Expect(site.Apply("Resource db = parameters: { id: x }, maintenance: true", force: true));

        script.Throughout(20, () => site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration | Hazards.SeparateDrivers)]
    public static void ClusterStop_WhileTheOtherHostsDriverIsDown_StopsWhatItCan(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply($"{Report}; Location desk = resource: report, node: n2, score: 10"));
        Expect(site.Apply("Resource spare = targetRole: Stopped"));
        Expect(site.Apply("Resource web = parameters: { id: w }; Order after = first: db, then: web; "
            + "Location near = resource: web, node: n1, score: 10"));
        site.Second.BreakDriver(DriverKind.Agents);
        script.Wait(20);

        Expect(site.Call(new SetLeaveRequest { AllNodes = true, Leave = true, Force = true }));

        script.Within(20, () => site.Places == "r@n2");
        script.Throughout(120, () => site.IsNobodyFenced);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Stop_FailsAndTheBoardActsAfterItsTimeout_TheHostIsStillPoweredOn(Script script)
    {
        var site = WithUnstoppableReport(script);
        script.World.Moods.Boards = new SimulatedBoards(script.World);
        script.World.Moods.Boards.ActsAfterMs[site.First] = script.World.Random.Next(5000, 20_000);

        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));

        script.Within(150, () => site.Places == "x@n2 r@n2" && site.First.Boots == 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Reboot_ThatCannotFinishItsDrain_LeavesTheHostOnAfterItsFencing(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Hanging = "db";
        Expect(site.Call(new SetLeaveRequest { Node = "n1", Leave = true }));

        site.First.Pause(200_000);
        script.World.Agents.Hanging = null;

        script.Within(90, () => site.Places == "x@n2" && site.First.Boots == 2);
        script.Throughout(40, () =>
            !Status(site.Second).Problems.Any(one => one.Message.Contains("gracefully", StringComparison.Ordinal)));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Edit_WhoseRestartANewLeaderFinishes_StaysOnItsHost(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Call(new MoveRequest { Resource = "db", Node = "n2" }));
        script.World.Agents!.Slow = "db";
        site._commands.Change(Kind.Resource, "db", found => found.Resource.Parameters["id"] = "y");
        script.Within(30, () => site._site.Leader!.Snapshot.Resources[new("n2", "db")].State == RecordedState.Stopped);

        script.Leader.KillCore();

        script.Within(60, () => site.Places != "");
        Expect(site.Places == "y@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Standby_AfterTheAgentWasRemovedFromTheOtherHost_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        site.Second.Missing.Add("model:plain");

        Expect(!site.Apply("Node n1 = standby: true") && site.IsDbUntouched);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Leave_AtTheInstantOfAStartOnThatHost_FencesNobody(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.AreQuick = true;
        var leader = site._site.Leader!;
        leader.Process.Do(() => _ = leader.Operations.Move(new() { Resource = "db", Node = "n2" }, Script.Call));
        site._site.Wait(script.World.Random.Next(150));

        site.Call(new LeaveRequest { Node = "n2" });

        script.Throughout(60, () => site.IsNobodyFenced);
        Expect(site.Services.Copies.Count() == 1);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Retry_OnAPreferredHostThatCannotStartIt_LeavesTheServiceRunning(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.Failures.AddRange(Enumerable.Repeat((site.Second, ResourceAction.Start), 100));

        Expect(site.Apply("Location home = resource: db, node: n2, score: 1000"));

        script.Throughout(100, () => site.StopsOf("db") == 1);
        script.World.Agents.Failures.Clear();
        Expect(site.Places == "x@n1" && site.Call(new CleanupRequest { Resource = "db" }));
        script.Within(20, () => site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Retry_OfAPromotionOnAPreferredHost_LeavesThePrimaryAlone(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, clone: { promotable: {} }");
        script.Within(30, () => site.Services.Copies.Any(copy => copy.IsPromoted) && site._site.IsSteady);
        var primary = site.Services.Copies.Single(copy => copy.IsPromoted);
        var other = script.World.Hosts.Single(host => host != primary.Host);
        script.World.Agents!.Failures.AddRange(Enumerable.Repeat((other, ResourceAction.Promote), 100));

        Expect(site.Apply($"Location lead = resource: db, node: {other.Name}, role: Promoted, score: 2000"));

        script.Within(10, () => primary.IsPromoted);
        script.Throughout(100, () => primary.IsPromoted);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Retry_OfABrokenResourceThatAnotherMustAvoid_DisplacesItNoMore(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.Add(("report", ResourceAction.Start));

        Expect(site.Apply($"{Report}; Colocation apart = resource: db, with: report, score: -INFINITY"));

        script.Throughout(100, () => site.StopsOf("db") <= 2);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Retry_OfAFailedStopByACleanup_MovesNothingElse(Script script)
    {
        var site = WithUnstoppableReport(script);
        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n2" }));
        script.Within(150, () => site.Places == "x@n2 r@n2" && site.First.Boots == 2 && site._site.IsSteady);
        Expect(site.Call(new MoveRequest { Resource = "report", Node = "n1" }));
        script.Wait(20);
        site.Broken.Clear();

        Expect(site.Call(new CleanupRequest { Resource = "report" }));

        script.Throughout(20, () => site.StopsOf("db") == 1);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Member_WhoseDaemonDiesAtOnceAndCannotStop_FencesNobody(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.AreQuick = true;
        site.Broken.Add(("report", ResourceAction.Stop));
        Expect(site.Apply($"{Report}, targetRole: Stopped; Group shop = members: [db, report]"));

        site._commands.Change(Kind.Resource, "report", found => found.Resource.TargetRole = TargetRole.Started);
        script.Within(10, () => site.Places == "x@n1 r@n1");
        site.Services.End(site.Services.Copies.Last());

        script.Throughout(90, () => site.IsDbUntouched);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Member_ThatNeverRanAndIsBlocked_LetsItsCrashedDependencyRestart(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.UnionWith([("report", ResourceAction.Start), ("report", ResourceAction.Stop)]);
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));
        script.Wait(20);

        site.Services.End(site.Services.Copies.Single());

        script.Within(30, () => site.Places == "x@n1");
    }

    private static Mistakes WithUnstoppableReport(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply(ReportAtHome) && site.Places == "x@n1 r@n1");
        site.Broken.Add(("report", ResourceAction.Stop));
        return site;
    }

    private int StopsOf(string instance) => Services.Stopped.Count(copy => copy.Instance == instance);
}
