using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>The resource cache has an agent that mkctl has never heard of, and is promoted on b.</summary>
public sealed class AgentRunTests
{
    [Theory]
    [InlineData("count", "b count")]
    [InlineData("count --on a", "a count")]
    [InlineData("flush what=all --yes", "b flush what=all")]
    public async Task Command_ThatTheAgentDescribes_ReachesItAndShowsItsResults(string words, string asked)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(["agent", "run", "cache", .. words.Split(' ')]);

        var request = cluster.Requests.OfType<InstructResourceRequest>().Single();
        string[] sent = [request.Node, request.Command, .. request.Arguments.Select(one => $"{one.Key}={one.Value}")];
        Assert.Equal(asked, string.Join(' ', sent));
        Assert.EndsWith("\nentries: 7\n", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("flusch", "count, flush")]
    [InlineData("flush --yes", "expected what=all|stale")]
    [InlineData("flush what=some --yes", "one of all, stale")]
    [InlineData("flush wat=all --yes", "an argument of flush: what")]
    [InlineData("flush what=all", "Clients are slower afterwards.")]
    public async Task Command_ThatIsWrongOrNotConfirmed_IsNotSent(string words, string message)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(["agent", "run", "cache", .. words.Split(' ')]);

        Assert.Equal((ExitCodes.Usage, 0), (run.ExitCode, cluster.Requests.OfType<InstructResourceRequest>().Count()));
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_AreListedWithTheirArguments()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("agent", "run", "cache");

        Assert.Matches(@"flush +Drop entries\n +what=all\|stale \(REQUIRED\) Which ones\.", run.Output);
    }

    private static async Task<ScriptedCluster> StartAsync() => (await ScriptedCluster.StartAsync())
        .Answer<GetStatusRequest>(_ => GetStatusResponse.Parser.ParseJson("""
            { "resources": [{ "name": "cache", "agent": "theirs:cache", "instances": [
                { "node": "a", "state": "RUN_STATE_STARTED" },
                { "node": "b", "state": "RUN_STATE_STARTED", "promoted": true }] }] }
            """))
        .Answer<GetAgentRequest>(_ => GetAgentResponse.Parser.ParseJson("""
            { "agent": { "name": "theirs:cache", "commands": [
                { "name": "count", "summary": "Count the entries" },
                { "name": "flush", "summary": "Drop entries", "warning": "Clients are slower afterwards.",
                  "arguments": [
                    { "name": "what", "summary": "Which ones.", "required": true, "options": ["all", "stale"] }] }] } }
            """))
        .Answer<InstructResourceRequest>(
            _ => new InstructResourceResponse { Succeeded = true, Results = { ["entries"] = "7" } });
}
