using Microkernel.Api.Services;
using Microkernel.V1;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>A confirmation is refused if, and only if, it would do something else than its preview showed.</summary>
internal static class Previews
{
    private const string OnSecond = "Resource a; Location a-home = resource: a, node: n2, score: 10";
    private const string Follower = "Resource b; Location b-home = resource: b, node: n2, score: 10; "
        + "Order after = first: a, then: b; Colocation with = resource: b, with: a, score: INFINITY";

    [Scenario(2)]
    public static void Standby_OfAnEmptyHostToWhichAServiceHasMoved_IsRefusedUntilItIsPreviewedAgain(Script script)
    {
        var stage = new Stage(script).Then(OnSecond);
        var preview = new GetPlanRequest { StandbyNodes = { "n1" } };
        var standby = new SetStandbyRequest { Node = "n1", Standby = true, PreviewDigest = DigestOf(stage, preview) };
        script.Ask(stage["n2"], core => core.Operations.Move(new() { Resource = "a", Node = "n1" }, Call));
        stage.Rest();

        Expect(IsOutdated(stage, core => core.Operations.SetStandby(standby, Call)));
        Expect(IsOutdated(stage, core => core.Operations.SetStandby(new(standby) { Force = true }, Call)));
        Expect(stage.Rest().Places == "a@n1");

        standby.PreviewDigest = DigestOf(stage, preview);
        script.Ask(stage["n2"], core => core.Operations.SetStandby(standby, Call));
        Expect(stage.Rest().Places == "a@n2");
    }

    [Scenario(4)]
    public static void EachCall_AfterAnotherServiceHasJoinedItsSubject_IsRefused(Script script)
    {
        var stage = new Stage(script).Then(OnSecond).Lead("n3");
        var confirmations = Preview(stage);

        stage.Then(Follower);

        foreach (var (name, confirm) in confirmations.Where(one => one.Key != "delete"))
        {
            Expect(IsOutdated(stage, confirm), name);
        }

        Expect(stage.Rest().Places == "a@n2 b@n2" && stage.Off == "nothing");
    }

    [Scenario(4)]
    public static void Delete_OfAServiceThatHasMoved_IsRefused(Script script)
    {
        var stage = new Stage(script).Then(OnSecond);
        var confirm = Preview(stage)["delete"];

        script.Ask(stage["n2"], core => core.Operations.Move(new() { Resource = "a", Node = "n1" }, Call));

        Expect(IsOutdated(stage.Rest(), confirm));
    }

    [Scenario(4)]
    public static void Standby_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "standby");

    [Scenario(4)]
    public static void Leave_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "leave");

    [Scenario(4)]
    public static void Move_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "move");

    [Scenario(4)]
    public static void Restart_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "restart");

    [Scenario(4)]
    public static void Fence_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "fence");

    [Scenario(4)]
    public static void Remove_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "remove");

    [Scenario(4)]
    public static void Apply_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "apply");

    [Scenario(4)]
    public static void Delete_AfterUnrelatedChanges_IsAccepted(Script script) => Accept(script, "delete");

    [Scenario(2)]
    public static void Edit_PreviewedAsAPlan_IsAcceptedWithThatDigest(Script script)
    {
        var stage = new Stage(script).Then($"{OnSecond}; {Follower}");

        Edit("Resource b = maintenance: true");
        stage.Bench.Kill(stage["n2"], "b");
        script.Ask(stage["n1"], core => core.Operations.Refresh(new() { Resource = "b" }, Call));
        Edit("Resource b = maintenance: false");
        Edit("Cluster cluster = maintenance: true");
        Edit("Cluster cluster = maintenance: false");
        Edit("Location ban = resource: a, node: n2, score: -INFINITY");
        Edit("Resource b = targetRole: Stopped");

        Expect(stage.Rest().Places == "a@n1", stage.Places);

        void Edit(string objects)
        {
            var digest = DigestOf(stage.Rest(), new() { Objects = { Stage.Read(objects) }, Assess = true });
            var apply = new ApplyRequest { Objects = { Stage.Read(objects) }, PreviewDigest = digest };
            Expect(digest.Length > 0 && !IsOutdated(stage, core => Objects(core).Apply(apply, Call)), objects);
        }
    }

    [Scenario(2)]
    public static void Restart_Previewed_ShowsWhatDependsOnIt(Script script)
    {
        var stage = new Stage(script).Then($"{OnSecond}; {Follower}");

        var plan = script.Ask(stage["n1"], core => core.Operations.GetPlan(
            new() { CheckedRestart = new() { Resources = { "a" } } }, Call));

        var steps = string.Join(", ", plan.Actions.Select(action => $"{action.Operation} {action.Resource}"));
        Expect(steps == "stop b, stop a, start a, start b", steps);
    }

    private static void Accept(Script script, string call)
    {
        var stage = new Stage(script).Then($"{OnSecond}; Location a-next = resource: a, node: n3, score: 5");
        var confirm = Preview(stage.Lead("n3"))[call];

        stage.Wait(10).Apply("Resource other; Location other-home = resource: other, node: n4, score: 10");
        script.World.Harm.ExcuseAll();

        var refusal = Outcomes.FailureOf(() => Confirm(stage, confirm));
        Expect(refusal is null, $"{refusal?.Status.Detail}");
    }

    /// <summary>Previews each call that concerns a on n2, and returns their confirmations.</summary>
    private static Dictionary<string, Func<SimulatedCore, Task>> Preview(Stage stage)
    {
        var standby = new SetStandbyRequest { Node = "n2", Standby = true };
        standby.PreviewDigest = DigestOf(stage, new() { StandbyNodes = { "n2" } });
        var leave = new SetLeaveRequest { Node = "n2", Leave = true };
        leave.PreviewDigest = DigestOf(stage, new() { CheckedLeave = leave });
        var move = new MoveRequest { Resource = "a", Node = "n3" };
        move.PreviewDigest = DigestOf(stage, new() { Moves = { move } });
        var restart = new RestartRequest { Resources = { "a" } };
        restart.PreviewDigest = DigestOf(stage, new() { CheckedRestart = restart });
        var fence = new FenceRequest { Node = "n2" };
        fence.PreviewDigest = DigestOf(stage, new() { LostNodes = { "n2" }, CheckedFence = fence });
        var removal = new RemoveNodeRequest { Node = "n2", WithReferences = true };
        removal.PreviewDigest = DigestOf(stage, new() { StandbyNodes = { "n2" }, CheckedRemoval = removal });
        var apply = new ApplyRequest { Objects = { Stage.Read("Resource a = parameters: { port: '80' }") } };
        apply.PreviewDigest = stage.Script.Ask(
            stage["n1"], core => Objects(core).Apply(new(apply) { DryRun = true }, Call)).PreviewDigest;
        var delete = new DeleteRequest
        {
            Objects =
            {
                stage["n1"].Core!.Snapshot.Objects.Values
                    .Where(one => one.Resource is not null || one.Location is not null)
                    .Select(Microkernel.Model.ObjectExtensions.Reference),
            },
        };
        delete.PreviewDigest = stage.Script.Ask(
            stage["n1"], core => Objects(core).Delete(new(delete) { DryRun = true }, Call)).PreviewDigest;
        return new()
        {
            ["standby"] = core => core.Operations.SetStandby(standby, Call),
            ["leave"] = core => core.Operations.SetLeave(leave, Call),
            ["move"] = core => core.Operations.Move(move, Call),
            ["restart"] = core => core.Operations.Restart(restart, Call),
            ["fence"] = core => core.Operations.Fence(fence, Call),
            ["remove"] = core => core.Identity.RemoveNode(removal, Call),
            ["apply"] = core => Objects(core).Apply(apply, Call),
            ["delete"] = core => Objects(core).Delete(delete, Call),
        };
    }

    private static ObjectServiceImpl Objects(SimulatedCore core) => core.Create<ObjectServiceImpl>();

    private static string DigestOf(Stage stage, GetPlanRequest preview) =>
        stage.Script.Ask(stage["n2"], core => core.Operations.GetPlan(preview, Call)).PreviewDigest;

    private static bool IsOutdated(Stage stage, Func<SimulatedCore, Task> confirm) =>
        Outcomes.CodeOf(Outcomes.FailureOf(() => Confirm(stage, confirm))) == CallFailureCode.PreviewOutdated;

    private static void Confirm(Stage stage, Func<SimulatedCore, Task> confirm) =>
        stage.Script.Ask(stage["n1"], async core =>
        {
            await confirm(core);
            return true;
        });
}
