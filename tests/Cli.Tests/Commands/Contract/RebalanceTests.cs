using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands.Contract;

public class RebalanceTests
{
    [Fact]
    public async Task SixResourcesOnOneNode_EndUpThreeAndThree()
    {
        await using var cluster = await PlannedCluster.StartAsync(string.Join(
            "\n---\n",
            Enumerable.Range(1, 6)
                .Select(n => $"kind: Resource\nmetadata: {{ name: r{n} }}\nspec: {{ agent: 'ocf:test:any' }}")));

        Assert.Contains(
            "now: 6 on a, 0 on b", (await cluster.RunAsync("rebalance --yes")).Output, StringComparison.Ordinal);

        Assert.Equal(
            "No possible move evens out the load: 3 on a, 3 on b.\n", (await cluster.RunAsync("rebalance")).Output);
    }

    [Theory]
    [InlineData("ban site b; ban mail b", "--dry-run", @"db +a +b +.*db-ip.*\n.*Afterwards: 3 on a, 2 on b")]
    [InlineData("ban db b; ban site b", "--dry-run", @"INTERRUPTS\nmail +a +b +mail\n.*Afterwards: 4 on a, 1 on b")]
    [InlineData("", "--live", "No possible move")]
    [InlineData("standby b", "--yes", "No possible move")]
    public async Task Moves_KeepToConstraints_AndCountWhatFollows(string before, string option, string output)
    {
        await using var cluster = await Office.AfterAsync(before);

        Assert.Matches(output, (await cluster.RunAsync($"rebalance {option}")).Output);
    }
}
