using Microkernel.Api.StatusReporting;
using Microkernel.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public sealed class FailureReasonTests
{
    [Theory]
    [InlineData("c", RunState.Started, "start failed on a: no disk")]
    [InlineData("a", RunState.Failed, "no disk")]
    [InlineData("b", RunState.Failed, "no port")]
    public void Reason_WithFailuresOnSeveralNodes_IsThatOfTheFailedCopyOrNamesItsNode(
        string node, RunState state, string reason)
    {
        var status = new ResourceStatus
        {
            Instances = { new InstanceStatus { Node = node, State = state } },
            Failures = { Failure("a", "no disk", seconds: 20), Failure("b", "no port", seconds: 10) },
        };

        Assert.Equal(reason, ResourceStatuses.FailureReason(status));
    }

    private static ResourceFailure Failure(string node, string reason, long seconds) =>
        new() { Node = node, Operation = "start", Reason = reason, Time = new() { Seconds = seconds } };
}
