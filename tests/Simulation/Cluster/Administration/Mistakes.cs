using Google.Protobuf;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using ActionKind = Microkernel.Scheduling.Plans.ActionKind;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>Ordinary commands that once left a service on two hosts, or on none. Each begins with db on n1.</summary>
internal sealed partial class Mistakes
{
    private const string Hidden = "Location not-there = resource: db, node: n1, score: -INFINITY, discovery: Never";

    private readonly Site _site;
    private readonly Commands _commands;

    private Mistakes(Script script, string db = "parameters: { id: x }")
    {
        _site = new Site(script);
        _commands = new Commands(_site);
        script.Within(60, () => _site.IsSteady);
        Expect(Apply($"File a = path: /etc/one, text: x; Resource db = {db}; "
            + "Location home = resource: db, node: n1, score: 10"));
        Expect(Places.Contains("x@n1", StringComparison.Ordinal));
    }

    private Services Services => _site.Services;

    private SimulatedHost First => _site.World.Hosts[0];

    private SimulatedHost Second => _site.World.Hosts[1];

    private string Places => string.Join(' ', Services.Copies.Select(copy => $"{copy.Id}@{copy.Host.Name}"));

    [Scenario(3, Hazards.Administration)]
    public static void Service_FoundStoppedInMaintenance_ThePreviewOfItsEndShowsWhatRestarts(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource web = parameters: { id: y }; Order after = first: db, then: web");
        site.Apply("Resource db = parameters: { id: x }, maintenance: true");
        site.Services.End(site.Services.Copies.Single(copy => copy.Instance == "db"));
        site.Call(new RefreshRequest { Resource = "db" });

        var preview = site._site.Plan(new() { Objects = { Stage.Read("Resource db = parameters: { id: x }") } });

        Expect(preview.Actions.Any(action => action is { Operation: "start", Resource: "db" }));
        Expect(preview.Actions.Any(action => action is { Operation: "start", Resource: "web" }));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_StoppedByHandOnANodeInMaintenance_WaitsForTheEndOfIt(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n1 = maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        script.Throughout(20, () => site.Places == "");
        site.First.KillCore();
        script.Throughout(20, () => site.Places == "");
        Expect(Reports(site.Second, "MK-CLAIM-KEPT") && !Reports(site.Second, "MK-ACTION-REFUSED"));
        site.Apply("Node n1 =");
        Expect(site.Services.Copies.Count() == 1);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_StartedByHandOnANodeInMaintenance_IsFoundBeforeAStartElsewhere(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");
        script.Throughout(30, () => site.Places == "x@n2");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_TriedOutByHandWhileDisabled_IsFoundWhenItIsEnabled(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource db = parameters: { id: x }, targetRole: Stopped");
        site.Services.Start(site.Second, "db", "x");
        site.Apply("Resource db = parameters: { id: x }");
        Expect(site.Places == "x@n2");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_MovedByHandAndThenDeleted_IsStoppedWhereItIs(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource db = parameters: { id: x }, maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");
        site.Delete("Resource db; Location home");
        Expect(site.Places == "" && site.First.Core!.Snapshot.Deletions.IsEmpty);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_MovedByHandAndEditedInOneMaintenance_IsFoundByItsEarlierDefinition(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Resource db = parameters: { id: y }, maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");
        site.Apply("Resource db = parameters: { id: y }");
        Expect(site.Services.Copies.ToList() is [{ Id: "y" }] && site.First.Core!.Snapshot.EarlierDefinitions.IsEmpty);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_WithANodeDownAndNotProbed_NeitherIsTrusted(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        site.Apply($"{Hidden}; Node n1 = leave: true");
        disasters.BackUp();
        Expect(site.Delete("Location not-there") && site.Apply("Node n1 ="));
        Expect(site.Call(new MoveRequest { Resource = "db", Node = "n1" }));
        script.Within(20, () => site.Places == "x@n1");
        disasters.Restore(_ => 0);
        script.Within(30, () => site.Places is "x@n2" or "x@n3");
        Expect(!site.First.Core!.Snapshot.Find(Kind.Node, "n1")!.Node.Leave);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Service_DeclaredUnderAnotherName_WaitsForTheStopOfTheDeletedOne(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n1 = maintenance: true");
        site.Delete("Resource db; Location home");
        site.Apply("Resource other = parameters: { id: x }");
        Expect(site.Places == "x@n1" && Reports(site.First, "MK-ACTION-REFUSED"));
        site.Apply("Node n1 =");
        script.Within(10, () => site.Services.Copies.ToList() is [{ Instance: "other" }]);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Parameter_Corrected_IsProbedBeforeTheStart(Script script)
    {
        var site = new Mistakes(script);
        site.Services.Start(site.Second, "db", "y");
        site.Apply("Resource db = parameters: { id: y }");
        Expect(site.Services.Copies.Single().Id == "y");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_NamesAnotherService_TheEarlierOneIsStoppedWithTheEarlierFile(Script script)
    {
        var site = new Mistakes(script, "parameters: { config: /etc/one }");
        site.Apply("File a = path: /etc/one, text: y");
        site.First.KillCore();
        script.Throughout(30, () => site.Places == "x@n1");
        Expect(site.Call(new RestartRequest { Resources = { "db" } }));
        script.Within(40, () => site.Services.Copies.ToList() is [{ Id: "y" }]);
        script.Within(10, () => site.First is { Core.Snapshot.EarlierFiles.IsEmpty: true });
        Expect(site.First.Files["/etc/one"] == "y");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Discovery_EndsWhereItRuns_ItIsStoppedThereFirst(Script script)
    {
        var site = new Mistakes(script);
        site._commands.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = true);
        site.Apply(Hidden);
        site._commands.Change(Kind.Cluster, "cluster", found => found.Cluster.Maintenance = false);
        script.Within(20, () => site.Places is "x@n2" or "x@n3");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Discovery_EndsWhileItsNodeIsOff_TheNodeServesAgain(Script script)
    {
        var site = new Mistakes(script);
        Break(site.First);
        script.Within(30, () => site.Places != "");
        site.Apply($"{Hidden}; Resource all = clone: {{ interleave: true }}");
        script.Repair(site.First);
        script.Within(30, () => site.Services.Find(site.First, "all", "") is not null);
    }

    [Scenario(4, Hazards.Administration)]
    public static void Node_ThatServes_IsNeitherDeletedNorMadeAWitness(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Delete("FencingLevel n1; Location home; Ring ring"));
        Expect(!site.Delete("Node n1") && !site.Apply("Node n1 = role: Witness", force: true));
        Expect(site.Apply("Node n1 = standby: true") && site.Apply("Node n1 = role: Witness"));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_Restored_NothingStartsBeforeTheLastNodeIsProbedOrFenced(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        disasters.BackUp();
        Expect(site.Call(new MoveRequest { Resource = "db", Node = "n2" }) && site.Places == "x@n2");
        disasters.Restore(host => host == site.Second ? 100_000 : 0);
        script.Within(10, () => Status(site.First).Nodes[1].Reason.Length > 0);
        Expect(!Status(site.First).Problems.Any(one => one.Remedy.Contains("node remove", StringComparison.Ordinal)));
        script.Within(60, () => site.Places == "x@n1" && !site.Second.HasPower);
        Expect(site.First.Core!.Snapshot.History.Id.Length > 0);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Recovery_OfANodeThatWasFenced_DropsTheRequest(Script script)
    {
        var site = new Mistakes(script);
        new Disasters(site._site, site._commands).Recover(script.World.Random);
        script.Within(30, () => site.Places != "");
        Expect(script.Leader.Core!.Snapshot is { History.Id.Length: > 0, FenceRequests.IsEmpty: true });
    }

    [Scenario(2, Hazards.Administration)]
    public static void Confirmation_ByASurvivorThatHasAll_ContinuesTheHistory(Script script)
    {
        var site = new Mistakes(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(site.First);
        script.Wait(10);
        Expect(site._commands.Call(site.Second.Core!, new ConfirmFencedRequest { Node = "n1" }));
        script.Within(30, () => site.Places == "x@n2");
        Expect(site.Second.Core!.Snapshot.History.Id == "");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Change_ThatCountsOnANodeThatIsDownOrSilent_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Node n3 = leave: true"));
        Expect(!site.Call(new RemoveNodeRequest { Node = "n2", WithReferences = true }));
        Expect(site.Apply("Node n3 ="));
        site.Second.IsCoreBroken = true;
        site.Second.KillCore();
        Expect(!site._commands.Call(site.First.Core!, new MoveRequest { Resource = "db", Node = "n2" }));
        script.Throughout(10, () => site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Host_BreaksAsSoonAsItsFenceDeviceWasChanged_IsFenced(Script script)
    {
        var site = new Mistakes(script);
        var leader = site._site.Leader!;
        var device = leader.Snapshot.OfKind(Kind.FenceDevice).Single().Clone();
        device.FenceDevice.Parameters["ip"] = "10.0.0.99";
        var other = script.World.Hosts
            .First(host => host.Core != leader && leader.Snapshot.RunsResources(host.Name));

        Expect(site._commands.Call(leader, new ApplyRequest { Objects = { device } }));
        Break(other);

        script.Within(90, () => leader.Snapshot.Members[other.Name].Proof is not null);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Voter_GoesWhileAnotherIsOff_IsRefused(Script script)
    {
        var site = new Mistakes(script);
        script.Within(30, () => site.First.Core!.Snapshot is var now && now.FencingLevelsOf("n3")
            .All(level => FenceTrust.IsEarned(now, "n3", level.FencingLevel.Devices[0])));
        Break(script.World.Hosts[2]);
        script.Wait(15);
        Expect(!site.Call(new RemoveNodeRequest { Node = "n2", WithReferences = true, Force = true }));
        Expect(!site.Call(new SetLeaveRequest { Node = "n2", Leave = true }));
        Expect(!site.Call(new FenceRequest { Node = "n2" }));
        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n2" } }));
        Expect(site.WouldRefuse(new() { CheckedFence = new() { Node = "n2", Expires = true } }));
        Expect(!site.WouldRefuse(new() { CheckedFence = new() { Node = "n2", Force = true } }));
        Expect(site.WouldRefuse(new() { CheckedRemoval = new() { Node = "n2", WithReferences = true } }));
        Expect(!site.WouldRefuse(new() { CheckedRemoval = new() { Node = "n3", WithReferences = true } }));
        Expect(site.Call(new RemoveNodeRequest { Node = "n3", WithReferences = true }));
        Expect(site.Call(new SetLeaveRequest { Node = "n2", Leave = true }) && site.Places == "x@n1");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Stop_WhoseStartWouldWaitForAFencing_IsRefusedUnlessItIsForced(Script script)
    {
        var site = new Mistakes(script);
        script.World.Moods.Power = PowerMood.Refuses;
        Break(site.Second);
        script.Wait(15);
        Expect(site.Call(new RestartRequest { Resources = { "db" } }) && site.Places == "x@n1");

        // From here on, nobody knows whether the lost node runs it.
        Expect(site.Call(new RefreshRequest()));
        Expect(!site.Call(new RestartRequest { Resources = { "db" } }));
        Expect(!site.Call(new MoveRequest { Resource = "db" }));
        Expect(!site.Apply("Node n1 = standby: true") && !site.Apply("Resource db = parameters: { id: y }"));
        Expect(site.WouldRefuse(new() { StandbyNodes = { "n1" } }));
        Expect(site.WouldRefuse(new() { CheckedRestart = new() { Resources = { "db" } } }));
        Expect(site.Apply("Resource other =") && site.Places == "x@n1");
        Expect(site.Call(new RestartRequest { Resources = { "db" }, Force = true }) && site.Places == "");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Stop_WhoseStartWouldWaitForALostNodeInMaintenance_DoesNotBegin(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = maintenance: true");
        site.Second.IsCoreBroken = true;
        site.Second.KillCore();
        script.Within(10, () => site._site.Leader is not null);
        Expect(!site.Call(new RestartRequest { Resources = { "db" } }));
        script.World.Moods.Power = PowerMood.Refuses;
        Break(site.Second);
        script.Wait(15);
        site.Call(new RestartRequest { Resources = { "db" } });
        site.Call(new MoveRequest { Resource = "db" });
        site.Apply("Node n1 = standby: true");
        Expect(site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Configuration_ThatWouldHarm_IsRefusedAndASecretWithoutValuesIsPreviewed(Script script)
    {
        var site = new Mistakes(script);
        Expect(!site.Apply(string.Join(';', Enumerable.Range(1, 62).Select(n => $"Node blade{n} =")), force: true));
        Expect(!site.Apply("Resource ip = agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: 10.0.0.2 }"));
        Expect(site.Apply("Secret s = values: { key: one }"));
        var printed = script.Leader.Core!.Snapshot.Objects.Values.Select(Redaction.WithoutSecrets);
        Expect(site._site.Plan(new GetPlanRequest { Objects = { printed } }).Actions.Count == 0);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Planner_Throws_IsACriticalProblemAndFencingContinues(Script script)
    {
        var site = new Mistakes(script);
        var sound = script.World.Planner;
        script.World.Planner = _ => throw new InvalidOperationException("planted");
        script.Isolate(site.First);
        script.Within(30, () => !site.First.HasPower && Reports(site.Second, "MK-PLANNER"));
        script.World.Planner = sound;
        script.Within(30, () => site.Places != "" && !Reports(site.Second, "MK-PLANNER"));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Planner_StartsASecondCopy_IsRefusedAndACriticalProblem(Script script)
    {
        var site = new Mistakes(script);
        var sound = script.World.Planner;
        script.World.Planner = input => sound(input) with
        {
            Actions = [new() { Id = 1, Kind = ActionKind.Start, Node = "n2", Resource = "db", Reason = "planted" }],
        };
        site.Apply("Secret s = values: { key: one }");
        script.Throughout(20, () => site.Places == "x@n1" && Reports(site.First, "MK-ACTION-REFUSED"));
        script.World.Planner = sound;
        script.Within(40, () => !Reports(site.First, "MK-ACTION-REFUSED"));
    }

    private bool Apply(string objects, bool force = false) =>
        Call(new ApplyRequest { Objects = { Stage.Read(objects) }, Force = force });

    private bool Delete(string objects) => Call(new DeleteRequest
    {
        Objects =
        {
            objects.Split("; ").Select(one => one.Split(' '))
                .Select(one => new ObjectReference { Kind = one[0], Name = one[1] }),
        },
        Force = true,
    });

    private bool Call(IMessage request)
    {
        var isAccepted = _commands.Call(_site.Leader!, request);
        _site.Settle();
        return isAccepted;
    }
}
