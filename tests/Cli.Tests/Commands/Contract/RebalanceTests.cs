using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands.Contract;

public class RebalanceTests
{
    [Fact]
    public async Task SixResourcesOnOneNode_EndUpThreeAndThree()
    {
        await using var cluster = await SimulatedCluster.StartAsync(
            string.Join("; ", Enumerable.Range(1, 6).Select(n => $"Resource r{n}")));

        Assert.Contains(
            "now: 6 on n1, 0 on n2", (await cluster.RunAsync("rebalance --yes")).Output, StringComparison.Ordinal);

        Assert.Equal(
            "No possible move evens out the load: 3 on n1, 3 on n2.\n", (await cluster.RunAsync("rebalance")).Output);
    }

    [Theory]
    [InlineData("ban site n2; ban mail n2", "--dry-run", @"db +n1 +n2 +.*db-ip.*\n.*Afterwards: 3 on n1, 2 on n2")]
    [InlineData("ban db n2; ban site n2", "--dry-run",
        @"INTERRUPTS\nmail +n1 +n2 +mail\n.*Afterwards: 4 on n1, 1 on n2")]
    [InlineData("", "--live", "No possible move")]
    [InlineData("standby n2", "--yes", "No possible move")]
    public async Task Moves_KeepToConstraints_AndCountWhatFollows(string before, string option, string output)
    {
        await using var cluster = await Office.AfterAsync(before);

        Assert.Matches(output, (await cluster.RunAsync($"rebalance {option}")).Output);
    }
}
