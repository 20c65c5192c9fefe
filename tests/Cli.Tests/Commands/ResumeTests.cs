using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public sealed class ResumeTests
{
    [Fact]
    public async Task Resume_Confirmed_CarriesTheDigestOfThePlanThatWasShown()
    {
        var held = new V1.Object { Metadata = new() { Name = "cluster" }, Cluster = new() { Maintenance = true } };
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Quorate = true, Maintenance = true })
            .Answer<GetRequest>(_ => new GetResponse { Object = held })
            .Answer<ListRequest>(_ => new ListResponse { Objects = { held } })
            .Answer<GetPlanRequest>(request => new GetPlanResponse { PreviewDigest = request.Assess ? "shown" : "" })
            .Answer<ApplyRequest>(_ => new ApplyResponse());

        var run = await CommandRun.StartAsync(
            new Surroundings { IsTerminal = true, Input = "y\n" }, "resume", "--server", cluster.Address);

        Assert.True(run.ExitCode == ExitCodes.Ok, run.Error);
        Assert.Equal("shown", Assert.Single(cluster.Requests.OfType<ApplyRequest>()).PreviewDigest);
    }
}
