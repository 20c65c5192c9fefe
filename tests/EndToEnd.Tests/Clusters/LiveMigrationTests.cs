namespace Microkernel.EndToEnd.Tests.Clusters;

public sealed class LiveMigrationTests : InstancesTest
{
    [Fact]
    public async Task Counter_Moved_GoesOnCountingWhereItComesTo()
    {
        await using var running = await StartClusterAsync();
        await ApplyAsync(running, "migration.yaml");
        var before = await running.WaitForAsync(
            s => RunsOn(s, "counter", Find(s, "counter").Nodes.ToArray()), "counter runs");
        var source = Find(before, "counter").Nodes[0];
        var destination = source == "vapp1" ? "vapp2" : "vapp1";
        var (name, count) = await CounterAsync(running, source);

        (await running.Observer.MkctlAsync("move", "counter", "--to", destination)).EnsureSuccess();

        await running.WaitForAsync(s => RunsOn(s, "counter", destination), $"counter on {destination}");
        var (nameAfter, countAfter) = await CounterAsync(running, destination);
        Assert.Equal(name, nameAfter);
        Assert.True(countAfter > count, $"{count} before, {countAfter} after");
        var events = await running.EventsAsync();
        Assert.DoesNotContain(events, e => IsBeginOf(e, "start", "counter", destination));
    }

    /// <summary>Returns what the counter on a node calls itself, and how far it has counted.</summary>
    private static async Task<(string Name, int Count)> CounterAsync(TestCluster<WebStack> running, string node)
    {
        var told = (await running.Lab[node].ExecuteAsync(["cat", "/run/counter-counter"]))
            .EnsureSuccess().Output.Split();
        return (told[0], int.Parse(told[1], System.Globalization.CultureInfo.InvariantCulture));
    }
}
