using Microkernel.Api.Verdicts;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Api;

public sealed class FaultTests
{
    [Theory]
    [InlineData("QUORUM-LOST c, TWO-NODES b, DRILL a, DRBD-DISCONNECTED disk", "TWO-NODES 3")]
    [InlineData("RESOURCE-DEGRADED disk, NODE-OFFLINE b, DRILL a, DISK-FULL a", "NODE-OFFLINE 2, DISK-FULL 0")]
    [InlineData("NODE-OFFLINE b, CANNOT-JOIN b", "CANNOT-JOIN 1")]
    [InlineData("RESOURCE-DOWN disk, RESOURCE-FAILED disk, NODE-LEFT b", "RESOURCE-FAILED 1, NODE-LEFT 0")]
    [InlineData("DRBD-DISCONNECTED disk, DRILL a", "DRBD-DISCONNECTED 0, DRILL 0")]
    public void Problems_ThatFollowFromAnother_AreListedUnderIt(string problems, string faults)
    {
        var status = new GetStatusResponse
        {
            Nodes = { new NodeStatus { Name = "a" }, new NodeStatus { Name = "b" } },
            Resources = { new ResourceStatus { Name = "disk", Cloned = true, Nodes = { "a" } } },
        };
        status.Problems.Add(problems.Split(", ").Select(one => one.Split(' '))
            .Select(words => new Problem { Code = $"MK-{words[0]}", About = new() { Name = words[1] } }));

        new ProblemCauses(status, plan: null).Link();

        var found = Fault.Among(status.Problems).Select(one => $"{one.Cause.Code[3..]} {one.Consequences.Count}");
        Assert.Equal(faults, string.Join(", ", found));
    }
}
