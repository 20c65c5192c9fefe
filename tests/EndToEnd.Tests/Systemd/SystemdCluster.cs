using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>
/// A cluster that was set up as the README says, on hosts with systemd: fenced by IPMI, it runs the group <c>site</c>, an address
/// and the unit <c>counter</c>, for a client that asks all the time.
/// </summary>
public sealed class SystemdCluster : IAsyncDisposable
{
    private const string Address = "10.1.4.150";

    // `mkctl init` saves a connection that may reach any node.
    private const string OwnCore = "--server=unix:///run/microkernel/core.sock";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(100), RequestTimeout = TimeSpan.FromSeconds(2);

    private readonly Lab _lab;
    private HttpProbe? _client;

    private SystemdCluster(Lab lab) =>
        (_lab, Hosts) = (lab, [.. lab.Topology.Hosts.Select(host => lab[host.Name]).OfType<SystemdHost>()]);

    /// <summary>Gets the nodes.</summary>
    public IReadOnlyList<SystemdHost> Hosts { get; }

    /// <summary>Gets the numbers that the client has got; one that is there twice is a lost write.</summary>
    public IReadOnlyList<string> Numbers =>
        [.. _client!.Seen().Where(answer => answer.IsGood).Select(answer => answer.Body!.Split(' ')[1])];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Boots hosts with nothing of ours on them, and a client; or skips the test.</summary>
    public static async Task<SystemdCluster> BootAsync(int hosts)
    {
        var missing = await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing() ?? SystemdImage.Missing();
        Assert.SkipWhen(missing is not null, missing ?? "");
        await SystemdImage.PrepareAsync(Cancellation);
        var nodes = LabTopology.ThreeAlike.Hosts.Take(hosts).Select(host => host with { HasSystemd = true });
        var topology = LabTopology.ThreeAlike with { Hosts = [.. nodes, LabTopology.ThreeAlike.Host("client")] };
        var cluster = new SystemdCluster(await Lab.StartAsync(new LabOptions { Topology = topology }, Cancellation));
        return await cluster.OrEndAsync(() => cluster._lab.TurnOnAsync(Cancellation));
    }

    /// <summary>Returns a cluster whose service answers the client.</summary>
    /// <param name="hosts">Two or three.</param>
    /// <param name="prepare">Commands for each host, before the resources are created.</param>
    /// <param name="unit">The unit that the resource <c>counter</c> runs.</param>
    public static async Task<SystemdCluster> StartAsync(int hosts = 2, string prepare = ":", string unit = "counter")
    {
        var cluster = await BootAsync(hosts);
        return await cluster.OrEndAsync(async () =>
        {
            await Task.WhenAll(cluster.Hosts.Select(host => host.ShellAsync(
                $"{prepare}\napt-get update --quiet; apt-get install --yes --quiet --no-install-recommends microkernel", Cancellation)));
            await cluster.FoundAsync();
            await cluster.CreateServiceAsync(unit);
            cluster._client = await HttpProbe.StartAsync(
                cluster._lab["client"], new Uri($"http://{Address}/"), RequestInterval, RequestTimeout);
            await cluster.ServingAsync();
        });
    }

    /// <summary>Creates the group <c>site</c>.</summary>
    public Task CreateServiceAsync(string unit = "counter") => Hosts[0].ShellAsync($"""
        mkctl create resource address ocf:heartbeat:IPaddr2 ip={Address} cidr_netmask=24 nic={LabTopology.Service} --group site
        mkctl create resource counter systemd:{unit} --group site
        """, Cancellation);

    /// <summary>Returns a node other than this one.</summary>
    public SystemdHost Beside(SystemdHost host) => Hosts.First(other => other != host);

    /// <summary>Waits for an answer to a request that the client sends from now on, and returns who gave it.</summary>
    /// <param name="other">A host whose answers do not count.</param>
    public async Task<SystemdHost> ServingAsync(SystemdHost? other = null)
    {
        var now = TimeProvider.System.GetTimestamp();
        var answer = await _client!.WaitForAsync(a => a.Sent > now && a.IsGood && HostOf(a) != other, Patience);
        return HostOf(answer);
    }

    /// <summary>Waits until a node reports a status that fits.</summary>
    public static async Task<GetStatusResponse> WaitForAsync(SystemdHost host, Func<GetStatusResponse, bool> fits, string expected)
    {
        GetStatusResponse? status = null;
        await Eventually.TrueAsync(
            async () => (status = await StatusAsync(host)) is not null && fits(status),
            () => $"{expected}; {host.Name} reports: {status}");
        return status!;
    }

    /// <summary>Waits until every node is online and nothing is on the move.</summary>
    public Task WaitUntilWholeAsync() => WaitForAsync(
        Hosts[0],
        status => status is { Quorate: true, Transition: null } && status.Voters == Hosts.Count
            && status.Nodes.Count(node => node.State == NodeState.Online) == Hosts.Count,
        "every node online");

    /// <summary>Fails if a host was fenced, an operation failed, or the client got a number twice.</summary>
    /// <param name="observer">A node that is up.</param>
    public async Task AssertUnhurtAsync(SystemdHost observer)
    {
        Assert.All(Hosts, host => Assert.DoesNotContain(SystemdHost.PowerCut, host.BootEnds));
        var events = EventsJson.Parse(await observer.ShellAsync($"mkctl events --output json {OwnCore}", Cancellation));
        Assert.Contains(events, happened => happened.Code == "OperationStarted");
        Assert.DoesNotContain(events, happened => happened.Code is "FencingStarted" or "FencingSucceeded" or "OperationFailed");
        Assert.Distinct(Numbers);
    }

    /// <summary>Fails unless the service runs on this host alone, by what the hosts show and by the cluster's status.</summary>
    public async Task AssertRunsOnlyOnAsync(SystemdHost? serving)
    {
        foreach (var host in Hosts)
        {
            if (!await host.IsOnAsync(Cancellation)) continue;
            var hasAddress = (await host.AddressesAsync(LabTopology.Service, Cancellation)).Contains($"{Address}/24");
            var runs = (await host.ExecuteAsync(["systemctl", "is-active", "counter"], null, Cancellation)).ExitCode == 0;
            Assert.Equal((host.Name, host == serving, host == serving), (host.Name, hasAddress, runs));
        }

        if (serving is null) return;
        await WaitForAsync(
            serving,
            status => status.Resources.Count(one => one.State == RunState.Started && one.Nodes.SequenceEqual([serving.Name])) == 2,
            $"both resources started on {serving.Name}");
    }

    /// <summary>Shows the end of each host's journal, which is printed if the test fails, and ends the lab.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var host in Hosts.Where(host => File.Exists(host.Console)))
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{host.Name}:\n{string.Join('\n', File.ReadLines(host.Console).TakeLast(40))}");
        if (_client is not null) await _client.DisposeAsync();
        await _lab.DisposeAsync();
    }

    /// <summary>Returns null while the host boots, or its core does not answer.</summary>
    private static async Task<GetStatusResponse?> StatusAsync(SystemdHost host)
    {
        try
        {
            var said = (await host.ExecuteAsync(["mkctl", "status", "--output", "json", OwnCore], null, Cancellation)).Output;
            return said.StartsWith('{') ? JsonParser.Default.Parse<GetStatusResponse>(said) : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    private SystemdHost HostOf(ProbeAnswer answer) => Hosts.Single(host => host.Name == answer.Body!.Split(' ')[0]);

    private async Task FoundAsync()
    {
        var invitation = await Hosts[0].ShellAsync("mkctl init office", Cancellation);
        var joins = invitation.Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.StartsWith("mkctl join ", StringComparison.Ordinal));
        // A user namespace gives no real-time priority, so a busy machine delays heartbeats, and the start of a core.
        await Hosts[0].ShellAsync("mkctl set cluster heartbeatTimeout=10s postJoinDelay=2m", Cancellation);
        foreach (var (host, join) in Hosts.Skip(1).Zip(joins)) await host.ShellAsync(join, Cancellation);
        await WaitUntilWholeAsync();
        foreach (var host in Hosts)
            await Hosts[0].ShellAsync(
                $"echo {IpmiSimulator.Password} | mkctl create fence-device bmc-{host.Name} fence_ipmilan "
                + $"--node {host.Name} --secret password "
                + $"ip={IpmiSimulator.AddressOf(host.Spec, _lab.Topology)} username={IpmiSimulator.User} lanplus=1 cipher=3",
                Cancellation);
    }

    private async Task<SystemdCluster> OrEndAsync(Func<Task> step)
    {
        try
        {
            await step();
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }
}
