using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public class DrbdTests
{
    [Fact]
    public async Task Resolve_KeepingOneSide_HasTheOtherGiveInFirst()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("drbd", "resolve", "disk", "--keep", "vapp1");

        Assert.Equal(
            "vapp2 throws its changes away and takes those of vapp1.\nvapp1 keeps its data.\n", run.Output);
        var request = Assert.Single(Instructions(cluster));
        Assert.Equal(["vapp2", "vapp1"], request.NextNodes.Prepend(request.Node));
        Assert.Equal(("resolve", "vapp1"), (request.Command, request.Arguments["keep"]));
    }

    [Theory]
    [InlineData(true, "outdated", ExitCodes.Ok)]
    [InlineData(true, "Secondary, UpToDate; Connecting", ExitCodes.Refused)]
    [InlineData(false, "outdated", ExitCodes.Refused)]
    public async Task Outdate_Succeeds_OnlyIfTheDriverSaysThatItHasMarkedTheCopy(
        bool succeeded, string reason, int exitCode)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<InstructResourceRequest>(
            _ => new InstructResourceResponse { Succeeded = succeeded, Reason = reason });

        var run = await cluster.RunAsync("drbd", "outdate", "disk", "--node", "vapp2", "--for", "vapp1");

        Assert.Equal((exitCode, "vapp2"), (run.ExitCode, Assert.Single(Instructions(cluster)).Node));
    }

    [Fact]
    public async Task Resolve_KeepingANodeWithoutTheDisk_IsRefusedAndAsksNobody()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("drbd", "resolve", "disk", "--keep", "witness");

        Assert.Equal(ExitCodes.Usage, run.ExitCode);
        Assert.Contains("vapp1, vapp2", run.Error, StringComparison.Ordinal);
        Assert.Empty(Instructions(cluster));
    }

    [Fact]
    public async Task Resolve_RefusedBySideThatGivesIn_StopsThereWithItsWords()
    {
        await using var cluster = await StartAsync();
        cluster.Answer<InstructResourceRequest>(
            _ => new InstructResourceResponse { Reason = "disk is promoted on vapp2" });

        var run = await cluster.RunAsync("drbd", "resolve", "disk", "--keep", "vapp1");

        Assert.Equal(ExitCodes.Failed, run.ExitCode);
        Assert.Contains("vapp2: disk is promoted on vapp2", run.Error, StringComparison.Ordinal);
        Assert.Single(Instructions(cluster));
    }

    [Theory]
    [InlineData("verify")]
    [InlineData("resize")]
    public async Task VerifyAndResize_AreBegunOnOneSide(string command)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("drbd", command, "disk");

        Assert.Equal(ExitCodes.Ok, run.ExitCode);
        Assert.Equal(command, Assert.Single(Instructions(cluster)).Command);
    }

    private static IEnumerable<InstructResourceRequest> Instructions(ScriptedCluster cluster) =>
        cluster.Requests.OfType<InstructResourceRequest>();

    private static async Task<ScriptedCluster> StartAsync()
    {
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse
        {
            Resources =
            {
                new ResourceStatus { Name = "disk", Agent = "drbd:resource", Nodes = { "vapp1", "vapp2" } },
            },
        });
        cluster.Answer<InstructResourceRequest>(_ => new InstructResourceResponse { Succeeded = true });
        return cluster;
    }
}
