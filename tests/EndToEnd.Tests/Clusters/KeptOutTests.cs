using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>What keeps a running host out, or out of a network, is named on the other nodes.</summary>
[Expects(Harm.Fencing)]
public sealed class KeptOutTests : ClusterTest
{
    [Fact]
    public async Task Core_CannotOpenItsLog_IsNamedUntilItJoins()
    {
        await using var running = await StartClusterAsync();
        var node = running[running.Passive];
        await node.Core.StopAsync(Cancellation);
        await RunAsync(node.Host, "mount --bind -o ro /var/lib/microkernel/raft /var/lib/microkernel/raft");

        await node.Core.StartAsync(Cancellation);

        await NamesAsync(running, "MK-CANNOT-JOIN", "Read-only");
        await Eventually.TrueAsync(async () => await node.Core.ProcessIdAsync(Cancellation) is null, "the core ends");
        await RunAsync(node.Host, "umount /var/lib/microkernel/raft");
        await node.Core.StartAsync(Cancellation);
        await running.WaitForAsync(status => status.Problems.All(one => one.Code != "MK-CANNOT-JOIN"), "its return");
    }

    [Fact]
    public async Task Clone_BootsFirst_IsNamedAndTheOriginalJoins()
    {
        await using var running = await StartClusterAsync();
        var original = running.Lab[running.Passive];
        var clone = running.Lab["client"];
        await running.Lab.Bmc.TurnOffAsync(original.Name, Cancellation);
        await running.Lab.Bmc.TurnOffAsync(clone.Name, Cancellation);
        string[] copy = ["sh", "-c", "cd $0; cp -a disk pki services microkerneld.yaml $1", original.Home, clone.Home];
        (await Command.RunAsync(copy, null, null, Cancellation)).EnsureSuccess();
        await running.WaitForAsync(status => status.Nodes.Any(node => node.State == NodeState.Offline), "its fencing");

        await clone.TurnOnAsync(Cancellation);

        await NamesAsync(running, "MK-CANNOT-JOIN", "clone");
        await original.TurnOnAsync(Cancellation);
        await running.WaitUntilFormedAsync(original.Name, Scenario.Patience);
    }

    [Fact]
    public async Task Ring_DropsLargeFrames_IsNamedAndLeft()
    {
        await using var running = await StartClusterAsync();
        foreach (var node in running.Nodes.Values)
        {
            await RunAsync(node.Host, """
                nft 'add table inet mtu; add chain inet mtu in { type filter hook input priority 0; }
                    add rule inet mtu in iifname hb0 meta length gt 1400 drop'
                """);
        }

        await NamesAsync(running, "MK-LARGE-FRAMES", "hb0");

        (await running.Observer.MkctlAsync("move", Scenario.Service, running.Passive, "--wait")).EnsureSuccess();
        Assert.DoesNotContain(await running.EventsAsync(), happened => happened.Code == "FencingStarted");
    }

    private static async Task RunAsync(Host host, string script) =>
        (await host.ExecuteAsync(["sh", "-ec", script], null, Cancellation)).EnsureSuccess();

    private static Task<GetStatusResponse> NamesAsync(TestCluster<WebStack> running, string code, string cause) =>
        running.WaitForAsync(
            status => status.Problems.Any(one => one.Code == code && one.Message.Contains(cause)), $"{code}: {cause}");
}
