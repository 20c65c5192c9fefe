using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// What every command promises, with real cores and agents. What is so is read from the hosts, where the agents keep
/// it.
/// </summary>
public sealed class CommandContractTests(KeptCluster cluster) : InstancesTest, IClassFixture<KeptCluster>
{
    /// <summary>The constraints of samples/instances/postgres.yaml, with light agents.</summary>
    private const string Database = """
        kind: Resource
        metadata: { name: db }
        spec: { agent: "ocf:heartbeat:Stateful", parameters: { state: /run/db.state }, clone: { promotable: { max: 1 } } }
        ---
        kind: Resource
        metadata: { name: db-ip }
        spec: { agent: "ocf:heartbeat:Dummy", parameters: { state: /run/db-ip.state } }
        ---
        kind: Colocation
        metadata: { name: address-with-primary }
        spec: { resource: db-ip, with: db, withRole: promoted, score: INFINITY }
        ---
        kind: Order
        metadata: { name: primary-then-address }
        spec: { first: db, firstAction: promote, then: db-ip, thenAction: start, symmetrical: false }
        ---
        kind: Order
        metadata: { name: demotion-then-address }
        spec: { first: db, firstAction: demote, then: db-ip, thenAction: stop, symmetrical: false }
        """;

    [Fact]
    public async Task Disable_OfADatabaseAndItsAddress_StopsBoth()
    {
        var (running, primary, replica) = await DatabaseAsync();

        await SucceedAsync(running, "disable db db-ip --wait");

        Assert.Equal(("", ""), (await StateAsync(running, primary), await StateAsync(running, replica)));
    }

    [Fact]
    public async Task Move_OfADatabase_IsRefusedWhileALocationHoldsTheRoleAndThenSwitchesOver()
    {
        var (running, primary, replica) = await DatabaseAsync();
        await SucceedAsync(running, $"create location db {primary} --role promoted --score 900");

        var refused = await running.Observer.MkctlAsync("move", "db", replica, "--wait");
        await SucceedAsync(running, $"delete location db-promoted-on-{primary}");
        await SucceedAsync(running, $"move db {replica} --wait");

        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("it would go back at once", refused.Error, StringComparison.Ordinal);
        Assert.Equal(
            ("slave", "master address"), (await StateAsync(running, primary), await StateAsync(running, replica)));
    }

    [Fact]
    public async Task Restart_WhoseCommandEndsDuringTheStop_IsCarriedOut()
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        await SucceedAsync(running, "create resource slow Delay startdelay=0 stopdelay=5 mondelay=0 --wait");
        var before = Find(await running.WaitForAsync(s => Find(s, "slow").State == RunState.Started, "slow"), "slow");

        var gaveUp = await running.Observer.MkctlAsync("restart", "slow", "--timeout", "3s");

        Assert.Equal(6, gaveUp.ExitCode);
        await running.WaitForAsync(
            s => RunsOn(s, "slow", before.Nodes[0]) && !Find(s, "slow").Since.Equals(before.Since)
                && s.Pending.Count == 0,
            "slow, restarted");
        await SucceedAsync(running, "delete resource slow --wait");
    }

    private static async Task SucceedAsync(TestCluster<WebStack> running, string command) =>
        (await running.Observer.MkctlAsync(command.Split(' '))).EnsureSuccess();

    private static async Task<string> StateAsync(TestCluster<WebStack> running, string node) =>
        (await running.Lab[node].ExecuteAsync(
            ["sh", "-c", "echo $(cat /run/db.state 2>/dev/null; [ -e /run/db-ip.state ] && echo address)"], null,
            Cancellation)).Output.Trim();

    private async Task<(TestCluster<WebStack> Running, string Primary, string Replica)> DatabaseAsync()
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        await DeclareAsync(running, Database);
        await SucceedAsync(running, "enable db db-ip --wait");
        var primary = PromotedNode(
            await running.WaitForAsync(s => PromotedNode(s, "db") is not null, "a primary"), "db")!;
        return (running, primary, primary == "vapp1" ? "vapp2" : "vapp1");
    }
}
