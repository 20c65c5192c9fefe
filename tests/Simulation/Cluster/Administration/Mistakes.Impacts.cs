using Grpc.Core;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using PendingOrder = Microkernel.Node.V1.PendingOrder;

namespace Simulation.Cluster.Administration;

/// <summary>A service that runs, is still wanted, and has no place after a change needs force.</summary>
internal sealed partial class Mistakes
{
    private const string OffFirst = "Location one = resource: db, node: n1, score: -INFINITY";
    private const string OffSecond = "Location two = resource: db, node: n2, score: -INFINITY";

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfConstraintsThatLeaveNoNode_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply($"{OffSecond}; Resource off = targetRole: Stopped; Resource other = parameters: {{ id: y }}; "
            + "Location there = resource: other, node: n1, score: -INFINITY"));

        Expect(!site.Apply(OffFirst));
        Expect(!site.Apply("Order after = first: off, then: db"));
        Expect(!site.Apply("Colocation with = resource: db, with: other, score: INFINITY"));

        Expect(site.Services.Stopped.Count == 0);
        Expect(site.Apply(OffFirst, force: true) && site.Places == "y@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfADrainAfterAnOldFailure_NeedsForce(Script script)
    {
        var site = new Mistakes(script, "parameters: { id: x }, migrationThreshold: 1");
        script.Wait(15);
        site.Services.End(site.Services.Copies.Single());
        script.Within(60, () => site.Places == "x@n2");
        site._site.Settle();

        Expect(site.WouldRefuse(new() { StandbyNodes = { "n2" } }) && !site.Apply("Node n2 = leave: true"));
        Expect(!site.Call(new FenceRequest { Node = "n2" }) && site.Places == "x@n2");

        Expect(site.Standby("n2", force: true).Impacts is [{ Resource: "db", Cause: ImpactCause.FailedThere }]);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfDrainingAPinnedService_IsAcceptedForItsGroupAlone(Script script)
    {
        var site = new Mistakes(script);
        site.Apply($"{OffSecond}; Resource web = parameters: {{ id: y }}; Order after = first: db, then: web");
        Expect(site.WouldRefuse(new() { StandbyNodes = { "n1" } }));
        Expect(site.Delete("Order after") && site.Apply("Group shop = members: [db, web]"));

        var assessment = site.Standby("n1", force: false);

        Expect(assessment.AcceptedRisks.Count == 0);
        Expect(assessment.Impacts is [{ Cause: ImpactCause.Pinned }, { Cause: ImpactCause.Pinned }]);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfADrain_IsAcceptedOnlyWhereADeclarationLeavesOneHost(Script script)
    {
        var site = new Mistakes(script);
        const string OnSecond = "{ attribute: { attribute: '#uname', comparison: Equal, value: n2 } }";
        const string Always = "{ date: { start: '2000-01-01T00:00:00Z' } }";
        (string Name, string Spec, bool Pins)[] locations =
        [
            ("one", "node: n2, score: -10", true),
            ("one", "node: n1, score: 1, discovery: Exclusive", true),
            ("one", $"rules: [{{ score: -INFINITY, when: {{ terms: [{OnSecond}] }} }}]", true),
            ("one", $"rules: [{{ score: -INFINITY, when: {{ terms: [{OnSecond}, {Always}] }} }}]", false),
            ("cli-ban-db-on-n2", "node: n2, score: -INFINITY", false),
        ];
        foreach (var (name, spec, pins) in locations)
        {
            Expect(site.Apply($"Location {name} = resource: db, {spec}"), spec);
            Expect(site.WouldRefuse(new() { StandbyNodes = { "n1" } }) != pins, spec);
            site.Delete($"Location {name}");
        }

        Expect(!site.Apply($"{OffSecond}; Node n1 = standby: true"));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Impact_OfDrainingBothHostsOfAService_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Location three = resource: db, node: n3, score: -INFINITY");

        Expect(!site.Apply("Node n1 = standby: true; Node n2 = standby: true") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfJoiningAStoppedGroup_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource web = parameters: { id: y }; Group shop = members: [web], targetRole: Stopped");

        Expect(!site.Apply("Group shop = members: [db, web], targetRole: Stopped") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfGivingWayToAHigherPriority_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n1 = utilization: { cpu: 1 }; Resource db = parameters: { id: x }, utilization: { cpu: 1 }");

        Expect(!site.Apply("Resource web = priority: 10, utilization: { cpu: 1 }") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OnAServiceThatIsStarting_NeedsForceButMaintenanceDoesNot(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = standby: true");
        script.World.Agents!.Slow = "db";
        site.Services.End(site.Services.Copies.Single());
        script.Within(60, () => site.First.Core!.Snapshot.Resources[new("n1", "db")].Pending == PendingOrder.Start);

        Expect(site.WouldRefuse(new() { StandbyNodes = { "n1" } }));
        Expect(site.WouldRefuse(new() { Objects = { Stage.Read(OffFirst) }, Assess = true }));
        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n1" } }));
        Expect(site.Apply("Resource db = parameters: { id: x }, maintenance: true"));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OnAServiceThatIsBeingProbed_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = standby: true");
        script.World.Agents!.Hanging = "db";
        site._commands.Call(site.First.Core!, new RefreshRequest());

        Expect(!site._commands.Call(site.First.Core!, new SetStandbyRequest { Node = "n1", Standby = true }));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfFencingTheHostOfAnUnmanagedService_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource db = parameters: { id: x }, managed: false");

        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n1" } }));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Impact_OfFencingTheOnlyHostWhileItsCoreIsDown_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.Apply($"{OffSecond}; Location three = resource: db, node: n3, score: -INFINITY");
        site.First.IsCoreBroken = true;
        site.First.KillCore();
        script.Within(10, () => site._site.Leader is not null);

        Expect(!site._commands.Call(site._site.Leader!, new FenceRequest { Node = "n1" }) && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfADrainWhileACheckFailsOnTheOtherHost_NeedsForce(Script script)
    {
        var site = new Mistakes(script);
        site.SetAttribute("n1", "online", "1");
        Expect(site.Apply("Location checked = resource: db, rules: [{ score: -INFINITY, "
            + "when: { terms: [{ attribute: { attribute: online, comparison: NotDefined } }] } }]"));

        Expect(!site.Apply("Node n1 = standby: true") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfFencingTheLastUsableHost_NeedsForceUnlessDrbdAsks(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = standby: true");

        Expect(!site.Call(new FenceRequest { Node = "n1" }) && site.IsNobodyFenced);
        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n1", Reason = "DRBD has lost it" } }));
        Expect(!site.WouldRefuse(new() { CheckedFence = new() { Node = "n1", Expires = true } }));
        Expect(!site.WouldRefuse(new() { CheckedFence = new() { Node = "n2" } }));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OnTwoServices_IsNamedInTheRefusalAndInTheForcedAnswer(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource web = parameters: { id: y }; Location here = resource: web, node: n1, score: 10");
        site.SetAttribute("n2", "obstacle:db", "MK-TEST it lacks a file");
        site.SetAttribute("n2", "obstacle:web", "MK-TEST it lacks a program");
        var refusal = "";
        try
        {
            site.Standby("n1", force: false);
        }
        catch (RpcException e)
        {
            refusal = e.Status.Detail;
        }

        var accepted = site.Standby("n1", force: true).AcceptedRisks;

        Expect(accepted.Count == 2 && accepted.All(refusal.Contains), refusal);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfABanThatComesWithAnEdit_StillMeetsTheKnownObstacle(Script script)
    {
        var site = new Mistakes(script);
        var definition = TakeoverObstacles.DefinitionOf(site.First.Core!.Snapshot, "db")!.Value;
        var obstacle = new TakeoverObstacle { Resource = "db", Node = "n2", Definition = definition };
        var write = new Transaction().Put(Tables.Obstacles, "test", new() { Obstacles = { obstacle } });
        script.Ask(script.Leader, core => core.Get<StateWriter>().CommitAndWaitAsync(write, default));

        Expect(!site.Apply($"{OffFirst}; Resource db = parameters: {{ id: y }}") && site.Places == "x@n1");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Impact_OfEverydayCommandsWhileAHostIsOff_NeedsNoForce(Script script)
    {
        var site = new Mistakes(script);
        Break(site.Second);
        script.Wait(90);

        Expect(site.Call(new RestartRequest { Resources = { "db" } }) && site.Apply(OffSecond));
        Expect(site.Apply("Resource db = parameters: { id: z }") && site.Apply("Node n2 = standby: true"));
        Expect(site.Apply("Resource web = parameters: { id: y }; Order after = first: db, then: web"));
        Expect(site.Apply("Resource web = parameters: { id: y }, targetRole: Stopped"));
        Expect(site.Apply("Resource db = parameters: { id: z }, targetRole: Stopped") && site.Places == "");
        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n1", Force = true } }));
    }

    [Scenario(2, Hazards.Administration)]
    public static void Wait_AfterAnEdit_EndsOnlyWhenTheNewVersionRuns(Script script)
    {
        var site = new Mistakes(script);
        script.Wait(5);
        script.World.Agents!.Slow = "db";
        site._commands.Call(
            site.First.Core!, new ApplyRequest { Objects = { Stage.Read("Resource db = parameters: { id: y }") } });

        var answer = script.Ask(site.First, core => core.Operations.Wait(new() { Started = "db" }, Script.Call));

        Expect(answer.Reached && site.Places == "y@n1");
    }

    private Assessment Standby(string node, bool force) => _site.Script.Ask(
        First, core => core.Operations.SetStandby(new() { Node = node, Standby = true, Force = force }, Script.Call))
        .Assessment;

    private void SetAttribute(string node, string attribute, string value)
    {
        var write = new Transaction()
            .Put(Tables.Attributes, new(node, attribute), new() { Value = value, Lasting = true });
        _site.Script.Ask(First, core => core.Get<StateWriter>().CommitAndWaitAsync(write, default));
    }
}
