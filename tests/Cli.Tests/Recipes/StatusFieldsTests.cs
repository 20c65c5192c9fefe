using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

public class StatusFieldsTests
{
    [Fact]
    public void Node_ReportsAPoolAndAVolume_HasThemInBytes()
    {
        var node = new NodeStatus { Attributes = { ["pool:a"] = "8 4 b=2", ["volume:b"] = "2 Primary partial" } };

        StorageReports.AddTo(node);

        var pool = new PoolSpace { SizeBytes = 8 << 20, FreeBytes = 4 << 20, VolumeBytes = { ["b"] = 2 << 20 } };
        Assert.Equal(pool, node.Pools["a"]);
        Assert.Equal(new VolumeReplica { SizeBytes = 2 << 20, Primary = true }, node.Volumes["b"]);
    }

    [Theory]
    [InlineData("")]
    [InlineData("behind the house")]
    [InlineData("8 4 b")]
    public void Node_HasAnotherAttributeOfThatName_HasNoPool(string value)
    {
        var node = new NodeStatus { Attributes = { ["pool:a"] = value } };

        StorageReports.AddTo(node);

        Assert.Empty(node.Pools);
    }

    [Theory]
    [InlineData("MK-RESOURCE-FAILED", "2 resources have failed")]
    [InlineData("MK-ARRAY-DEGRADED", "2 resources lack a leg")]
    [InlineData("MK-VOLUME-INCOMPLETE", "Volume a is not as declared, and 1 more like it")]
    public void Problems_OfOneCode_HaveACommonHeadline(string code, string headline)
    {
        var status = new GetStatusResponse { Problems = { Of(code, "a"), Of(code, "b") } };

        ProblemSummaries.AddTo(status);

        Assert.Equal([headline, ""], status.Problems.Select(problem => problem.CommonHeadline));
    }

    [Fact]
    public void Cause_IsTheLastFailureOrWhatTheHeadlineLeavesOut()
    {
        ResourceFailure[] failures =
        [
            new() { Operation = "monitor", Node = "n1", Reason = "gone", Time = new() { Seconds = 1 } },
            new() { Operation = "start", Node = "n2", Reason = "no disk", Time = new() { Seconds = 2 } },
        ];
        var status = new GetStatusResponse
        {
            Resources = { new ResourceStatus { Name = "a", Failures = { failures } } },
            Problems = { Of("MK-RESOURCE-FAILED", "a"), Of("MK-RESOURCE-DOWN", "b", "b is down: it is banned.") },
        };

        ProblemSummaries.AddTo(status);

        Assert.Equal(["Start on n2: no disk", "it is banned."], status.Problems.Select(problem => problem.Cause));
    }

    private static Problem Of(string code, string resource, string message = "") =>
        new() { Code = code, About = new() { Kind = "Resource", Name = resource }, Message = message };
}
