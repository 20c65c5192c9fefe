using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Resources and nodes get other names and addresses, as the operator's guide describes.</summary>
public sealed class RenameTests : ClusterTest
{
    [Fact]
    [Expects(Harm.Fencing)]
    public async Task ResourcesAndANode_Renamed_TheServiceRunsOnAndTheNodeIsFencedByItsOldPlug()
    {
        await using var running = await StartClusterAsync();
        await using var client = await StartPatientClientAsync(running.Lab);
        var (observer, host) = (running.Observer, running[running.Passive]);
        var webServer = await running.WebServerAsync(running.Active);

        foreach (var resource in (await running.StatusAsync(Scenario.Observer)).Resources)
        {
            (await observer.MkctlAsync("rename", resource.Name, $"new-{resource.Name}")).EnsureSuccess();
        }

        (await observer.MkctlAsync("node", "down", host.Name, "--wait")).EnsureSuccess();
        var line = (await observer.MkctlAsync("node", "rename", host.Name, "east"))
            .EnsureSuccess().Output.Trim().Split(' ');
        await host.Core.StopAsync(Cancellation);
        (await host.Host.ExecuteAsync(
            ["mv", "/var/lib/microkernel/raft", "/var/lib/microkernel/raft.old"], cancellationToken: Cancellation))
            .EnsureSuccess();
        (await host.MkctlAsync(
            [.. line[1..], "--config", "/run/host/microkerneld.yaml", "--pki-dir", CoreConfiguration.PkiDirectory]))
            .EnsureSuccess();
        await host.Core.StartAsync(Cancellation);
        await running.WaitForAsync(
            s => s.Voters == 3 && s.Nodes.All(node => node.State == NodeState.Online)
                && s.Rings.All(ring => ring.Peers.Any(peer => peer is { Node: "east", Heard: true })),
            "east votes and is heard");

        Assert.Equal(webServer, await running.WebServerAsync(running.Active));
        Assert.All(client.Seen(), answer => Assert.True(answer.IsGood, answer.ToLine()));
        Assert.DoesNotContain(await running.EventsAsync(), e => e.Code is "FencingStarted");
        await MoveServiceAsync(running);
        (await observer.MkctlAsync("unstandby", running.Active, "--wait")).EnsureSuccess();
        (await observer.MkctlAsync("fence", "east", "--yes")).EnsureSuccess();
        Assert.False(await running.Lab[host.Name].IsOnAsync(Cancellation));
    }

    [Fact]
    public async Task Node_RenumberedOnEveryNetwork_StaysAMemberAndTakesWork()
    {
        await using var running = await StartClusterAsync();
        var (observer, host) = (running.Observer, running[running.Passive]);
        var number = host.Name[^1];

        foreach (var (device, network) in new[] { ("hb0", "10.20.1"), ("hb1", "10.20.2"), ("service", "10.1.4") })
        {
            var (old, next) = ($"{network}.{number}", $"{network}.1{number}");
            (await host.Host.ExecuteAsync(
                ["sh", "-c", $"ip address del {old}/24 dev {device} && ip address add {next}/24 dev {device}"],
                cancellationToken: Cancellation)).EnsureSuccess();
            var rings = (await observer.MkctlAsync("get", "rings", "-o", "yaml")).EnsureSuccess().Output;
            await observer.ApplyAsync(rings.Replace(
                $"{old}\n", $"{next}\n", StringComparison.Ordinal));
            await running.WaitForAsync(
                host.Name,
                s => s.Quorate && s.Rings.Count == 2
                    && s.Rings.All(ring => ring.Peers.All(peer => peer.Heard && !peer.Deaf)),
                $"all rings well after {device}", Scenario.Patience);
        }

        await MoveServiceAsync(running);
        Assert.DoesNotContain(await running.EventsAsync(), e => e.Code is "FencingStarted");
    }

    private static async Task MoveServiceAsync(TestCluster<WebStack> running)
    {
        (await running.Observer.MkctlAsync("standby", running.Active)).EnsureSuccess();
        await Eventually.TrueAsync(
            async () =>
                (await running.Lab[running.Passive].ExecuteAsync(["test", "-s", "/run/httpd.pid"])).ExitCode == 0,
            $"the web server on {running.Passive}");
    }
}
