using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>What has failed is not reported as done, nor as another failure.</summary>
internal static class Outcomes
{
    [Scenario(4)]
    public static void Fencing_ThatNoDeviceVerifies_FailsWithItsOwnCode(Script script)
    {
        script.Rest();
        var victim = script.World.Hosts.First(host => host != script.Leader);
        script.World.Harm.ExcuseAll();
        script.World.Moods.Power = PowerMood.Refuses;

        var fencing = FailureOf(() => script.Ask(
            script.Leader, core => core.Operations.Fence(new() { Node = victim.Name, Force = true }, Call)));
        var powerOn = FailureOf(() => script.Ask(
            script.Leader, core => core.Operations.PowerOn(new() { Node = victim.Name }, Call)));

        Expect(CodeOf(fencing) == CallFailureCode.FencingFailed && fencing?.StatusCode == StatusCode.Aborted);
        Expect(powerOn?.StatusCode != StatusCode.Aborted || CodeOf(powerOn) == CallFailureCode.PowerOnFailed);
    }

    [Scenario(4)]
    public static void Fencing_ThatFailsAgainAndAgain_IsNoStepThatIsDone(Script script)
    {
        script.Rest();
        script.World.Moods.Power = PowerMood.Refuses;
        Break(script.World.Hosts.First(host => host != script.Leader));
        script.Wait(20);
        var (done, failures) = (Status(script.Leader).Transition.Done, Failures());

        script.Wait(70);

        Expect(Failures() > failures);
        Expect(Status(script.Leader).Transition.Done == done);

        int Failures() => EventsOf(script).Count(one => one.Code == "FencingFailed");
    }

    [Scenario(2)]
    public static void Move_OfAGroupThatFallsBack_IsReportedAsFailed(Script script)
    {
        var stage = new Stage(script)
            .Then("Resource a; Resource b; Group g = members: [a, b]; Location home = resource: g, node: n1, score: 1");
        stage.Fail(Microkernel.Driver.V1.ResourceAction.Start, "b", "n2");

        script.Ask(stage["n1"], core => core.Operations.Move(new() { Resource = "g", Node = "n2" }, Call));

        Expect(stage.Rest().Places == "a@n1 b@n1", stage.Places);
        Expect(MoveCodes(script) == "MoveRequested MoveFailed", MoveCodes(script));
    }

    [Scenario(2)]
    public static void Move_OfAResourceWhoseStartFails_IsNotReportedAsFinished(Script script)
    {
        var stage = new Stage(script).Then("Resource a; Location home = resource: a, node: n1, score: 1");
        stage.Fail(Microkernel.Driver.V1.ResourceAction.Start, "a", "n2");

        script.Ask(stage["n1"], core => core.Operations.Move(new() { Resource = "a", Node = "n2" }, Call));

        Expect(stage.Rest().Places == "a@n1", stage.Places);
        Expect(!MoveCodes(script).Contains("MoveFulfilled", StringComparison.Ordinal));
    }

    [Scenario(2)]
    public static void Why_OfAResourceThatHasNeverStarted_DoesNotSayThatItRuns(Script script)
    {
        var stage = new Stage(script).Fail(Microkernel.Driver.V1.ResourceAction.Start, "a", "n1");
        stage.Then("Resource a = operations: [{ operation: start, onFail: Block }]; "
            + "Location home = resource: a, node: n1, score: 1");

        var plan = script.Ask(stage["n1"], core => core.Operations.GetPlan(new() { Explain = "a" }, Call));

        var why = plan.Explanations.Single().ToString();
        Expect(why.Contains("it was placed there before", StringComparison.Ordinal), why);
        Expect(!why.Contains("it runs there", StringComparison.Ordinal), why);
    }

    [Scenario(2)]
    public static void Edit_OfADeletedObject_SaysThatItWasDeleted(Script script)
    {
        script.Settle();
        var edited = Stage.Read("Resource gone")[0];
        edited.Metadata.Revision = 7;

        var failure = FailureOf(() => script.Ask(
            script.Leader, core => core.Get<ObjectWriter>().ApplyAsync(new() { Objects = { edited } }, null, default)));

        Expect(CodeOf(failure) == CallFailureCode.ObjectChanged);
        Expect(failure!.Status.Detail.StartsWith("Resource/gone was deleted", StringComparison.Ordinal));
    }

    public static RpcException? FailureOf(Action call)
    {
        try
        {
            call();
            return null;
        }
        catch (RpcException e)
        {
            return e;
        }
    }

    public static CallFailureCode? CodeOf(RpcException? failure) =>
        failure?.GetRpcStatus()?.GetDetail<CallFailure>()?.Code;

    private static string MoveCodes(Script script) => string.Join(
        ' ', EventsOf(script).Select(one => one.Code).Where(code => code.StartsWith("Move", StringComparison.Ordinal)));

    private static IEnumerable<Event> EventsOf(Script script) => script.Ask(
        script.Leader,
        async core => await core.Get<IKeyValueStore>().RangeAsync(
            new() { Key = Tables.Events.Begin, RangeEnd = Tables.Events.End }, default))
        .Kvs.Select(pair => Event.Parser.ParseFrom(pair.Value));
}
