using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>Right after a resource is declared, each host is joining until it has probed it.</summary>
public class ProbingHostTests
{
    [Theory]
    [InlineData(NodeState.Joining, "a")]
    [InlineData(NodeState.Online, "b")]
    public async Task AgentShow_WhileHostsProbe_AsksTheReadiest(NodeState second, string asked)
    {
        await using var cluster = await StartAsync(second);
        cluster.Answer<GetAgentRequest>(request => new GetAgentResponse { Agent = new() { Name = request.Agent } });

        var run = await cluster.RunAsync("agent", "show", "ocf:heartbeat:IPaddr2");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal(asked, Assert.Single(cluster.Requests.OfType<GetAgentRequest>()).Node);
    }

    [Fact]
    public async Task AgentTest_WhileHostsProbe_RunsOnOneOfThem()
    {
        await using var cluster = await StartAsync(NodeState.Joining);
        cluster.Answer<InstructResourceRequest>(_ => new InstructResourceResponse { Succeeded = true, Reason = "ok" });

        var run = await cluster.RunAsync("agent", "test", "web", "validate-all");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal("a", Assert.Single(cluster.Requests.OfType<InstructResourceRequest>()).Node);
    }

    [Fact]
    public async Task GetFailedNodes_WhileAHostProbes_NamesOnlyTheLostOne()
    {
        await using var cluster = await StartAsync(NodeState.Offline);
        cluster.Answer<ListRequest>(_ => new ListResponse { Objects = { Declared("a"), Declared("b") } });

        var run = await cluster.RunAsync("get", "nodes", "--failed", "-o", "name");

        Assert.Equal("Node/b\n", run.Output);

        static V1.Object Declared(string name) => new() { Metadata = new() { Name = name }, Node = new() };
    }

    private static async Task<ScriptedCluster> StartAsync(NodeState second)
    {
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse
        {
            Quorate = true,
            Nodes =
            {
                new NodeStatus { Name = "a", State = NodeState.Joining, Verdict = new() },
                new NodeStatus { Name = "b", State = second, Verdict = new() },
                new NodeStatus { Name = "witness", State = NodeState.Online, Witness = true },
            },
        });
        return cluster;
    }
}
