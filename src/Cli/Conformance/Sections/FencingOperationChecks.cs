using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Conformance.Sections;

/// <summary>Checks fence actions, with the agent that the operator allows; the target node is named "node2".</summary>
internal static class FencingOperationChecks
{
    public static IReadOnlyList<Check> All { get; } = new CheckList("Fencing operations")
        .Add("A device is asked whether it answers, and nothing is claimed of any node.", async s =>
        {
            var answer = await RunAsync(s, FenceAction.Monitor);
            Expect.That(answer.Verdict == FenceVerdict.NotVerified, "FENCE_VERDICT_NOT_VERIFIED", answer.Verdict);
            Expect.That(answer.Succeeded || answer.Reason.Length > 0, "success, or a reason", "neither");
        }, "Fence OK")
        .Add("Off is verified only where the fencing operation succeeded; otherwise there is a reason.", async s =>
        {
            var answer = await RunAsync(s, FenceAction.Off);
            Expect.That(
                answer.Verdict != FenceVerdict.Unspecified
                    && (answer.Succeeded || answer.Verdict != FenceVerdict.VerifiedOff),
                "VERIFIED_OFF only with success", answer);
            Expect.That(answer.Verdict == FenceVerdict.VerifiedOff || answer.Reason.Length > 0, "a reason", "none");
        })
        .Add("On never verifies that a node is off.", async s =>
        {
            var answer = await RunAsync(s, FenceAction.On);
            Expect.That(answer.Verdict != FenceVerdict.VerifiedOff, "anything but VERIFIED_OFF", answer.Verdict);
        })
        .Add("The same operation id again gives the first result; nobody is fenced a second time.", async s =>
        {
            var request = s.NewFenceRequest(FenceAction.Off, s.AgentOf(Capability.Fencing));
            var first = await Expect.AnswerAsync(s.Fence(request));
            var second = await Expect.AnswerAsync(s.Fence(request));
            Expect.That(second.Equals(first), "the very same answer, with the time of the first operation", second);
        })
        .Add("An operation id that was used for another fencing operation is refused by that field's name.", async s =>
        {
            var request = s.NewFenceRequest(FenceAction.Monitor, s.AgentOf(Capability.Fencing));
            await Expect.AnswerAsync(s.Fence(request));
            request.Device += "-other";
            await Expect.RefusalAsync(StatusCode.InvalidArgument, s.Fence(request), "operation_id");
        }, "Fence INVALID_ARGUMENT")
        .Add(
            "When the call's deadline passes, the fencing operation continues, and its id gives the result afterwards.",
            async s =>
            {
                var request = s.NewFenceRequest(FenceAction.Off, s.AgentOf(Capability.Fencing));
                try
                {
                    await s.Fencing.FenceAsync(request, deadline: DateTime.UtcNow.AddMilliseconds(1),
                        cancellationToken: s.Cancel);
                }
                catch (RpcException e)
                {
                    Expect.That(e.StatusCode == StatusCode.DeadlineExceeded, "DEADLINE_EXCEEDED",
                        Expect.Name(e.StatusCode));
                }
                await Expect.AnswerAsync(s.Fence(request));
            }, "Fence DEADLINE_EXCEEDED")
        .Add("After a fencing operation of a newer leader, those of an older one are refused.", async s =>
        {
            s.Term += 10;
            await RunAsync(s, FenceAction.Off);
            var old = s.NewFenceRequest(FenceAction.Off, s.AgentOf(Capability.Fencing));
            old.Token.Term = s.Term - 1;
            await Expect.RefusalAsync(StatusCode.Aborted, s.Fence(old), "term");
        }, "Fence ABORTED")
        .Checks;

    private static async Task<FenceResponse> RunAsync(TestedDriver s, FenceAction action) =>
        await Expect.AnswerAsync(s.Fence(s.NewFenceRequest(action, s.AgentOf(Capability.Fencing))));
}
