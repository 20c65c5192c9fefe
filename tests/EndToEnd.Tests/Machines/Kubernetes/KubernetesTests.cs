using System.Diagnostics;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Kubernetes;

/// <summary>The chart under real kubelets. The stories are long, as bringing Kubernetes up takes minutes.</summary>
public sealed class KubernetesTests : MachineTest
{
    private const string Address = "10.1.4.150";

    [Fact(Explicit = true)]
    public async Task Chart_UpgradedRebootedAndCutOff_KeepsItsServiceAndFencesOnlyTheLostNode()
    {
        await using var cluster = await TestCluster.StartAsync(ChartStack.Topology, new ChartStack());
        var chart = cluster.Stack;
        await using var client = await HttpProbe.StartAsync(
            cluster.Admin.Host, new Uri($"http://{Address}/"), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(20));

        var serving = await ServingAsync();
        await AssertUpgradeStopsNothingAsync(serving);
        // Both nodes, as their pods end in different ways.
        serving = await RebootAsync(await RebootAsync(serving));
        var events = await cluster.EventsAsync(serving.Name);
        Assert.DoesNotContain(
            events, happened => happened.Code is "FencingStarted" or "OperationFailed" or "MonitorFailed");

        await serving.KillAsync(Cancellation);
        chart.Note($"{serving.Name} has no power");
        var survivor = await ServingAsync(other: serving);
        Assert.Contains(await cluster.EventsAsync(survivor.Name), happened => happened.Code == "FencingSucceeded");
        Assert.Distinct(client.Seen().Where(answer => answer.IsGood).Select(answer => answer.Body!.Split(' ')[1]));

        async Task AssertUpgradeStopsNothingAsync(SystemdHost node)
        {
            const string Invocation = "systemctl show --property InvocationID stored-counter";
            var (before, since) = (await node.ShellAsync(Invocation, Cancellation), Stopwatch.GetTimestamp());
            await chart.UpgradeAsync();
            await chart.ReplacePodsAsync(node);

            Assert.Equal(node, await ServingAsync());
            Assert.Equal(before, await node.ShellAsync(Invocation, Cancellation));
            Assert.DoesNotContain(client.Seen(), answer => answer.Sent > since && !answer.IsGood);
        }

        async Task<SystemdHost> RebootAsync(SystemdHost node)
        {
            await chart.ShellAsync($"kubectl drain {node.Name} --ignore-daemonsets");
            await node.RebootAsync(Cancellation);
            Assert.Equal([SystemdHost.Reboot], node.BootEnds);
            var next = await ServingAsync(other: node);

            await chart.ShellAsync($"kubectl uncordon {node.Name}");
            await chart.WaitUntilWholeAsync();
            Assert.Equal([SystemdHost.Reboot], node.BootEnds);
            Assert.Equal("", await PartsOnAsync(node));
            chart.Note($"{node.Name} is back");
            return next;
        }

        // Who answers a new request, and shows all of the service in its own mounts, addresses and units.
        async Task<SystemdHost> ServingAsync(SystemdHost? other = null)
        {
            var now = Stopwatch.GetTimestamp();
            var answered = await client.WaitForAsync(
                answer => answer.Sent > now && answer.IsGood && NodeOf(answer) != other, Patience);
            Assert.Equal("files\naddress\ncounter", await PartsOnAsync(NodeOf(answered)));
            chart.Note($"{NodeOf(answered).Name} serves");
            return NodeOf(answered);
        }

        SystemdHost NodeOf(ProbeAnswer answer) => chart.Nodes.Single(node => node.Name == answer.Body!.Split(' ')[0]);
    }

    [Fact(Explicit = true)]
    public async Task Hooks_KeepThePodsWhenAnImageIsMissing_AndStopTheServiceBeforeAnUninstall()
    {
        const string Pods = "kubectl get pods --selector microkernel/part --output name";
        await using var cluster = await TestCluster.StartAsync(ChartStack.Topology, new ChartStack());
        var chart = cluster.Stack;
        await chart.ShellAsync("mkctl enable share --wait");
        await cluster.WaitForAsync(
            chart.Nodes[0].Name,
            status => status.Nodes.SelectMany(node => node.Drivers)
                .Count(driver => driver is { Name: "jobs", State: V1.DriverState.Active }) == 2,
            "the jobs sidecar on both nodes");
        var pods = await chart.ShellAsync(Pods);

        var refusal = await chart.ShellAsync("""
            helm upgrade microkernel charts/microkernel -f values.yaml --set image.tag=typo --timeout 30s 2>&1 || :
            until kubectl get pods | grep -e ErrImagePull -e ImagePullBackOff; do sleep 3; done
            """);

        chart.Note(refusal);
        Assert.Contains("pre-upgrade hooks failed", refusal, StringComparison.Ordinal);
        Assert.NotEmpty(pods);
        Assert.Equal(pods, await chart.ShellAsync(Pods));
        await chart.UpgradeAsync();
        Assert.Contains("files\naddress\ncounter", await Task.WhenAll(chart.Nodes.Select(PartsOnAsync)));

        await chart.ShellAsync($"helm uninstall microkernel; while {Pods} | grep -q .; do sleep 3; done");

        chart.Note("the chart is uninstalled");
        Assert.Equal(["", ""], await Task.WhenAll(chart.Nodes.Select(PartsOnAsync)));
        Assert.All(chart.Nodes, node => Assert.Empty(node.BootEnds));
    }

    private static Task<string> PartsOnAsync(SystemdHost node) => node.ShellAsync(
        $"""
        ! mountpoint -q /srv || echo files
        ! ip -oneline address | grep -qF ' {Address}/' || echo address
        ! systemctl --quiet is-active stored-counter || echo counter
        """,
        Cancellation);
}
