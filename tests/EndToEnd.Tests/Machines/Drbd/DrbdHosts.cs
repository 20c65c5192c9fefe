using System.Collections.Concurrent;
using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Drbd;

/// <summary>A disk replicated between a lab's machines by the DRBD driver, and someone who writes to it.</summary>
internal sealed class DrbdHosts : IAsyncDisposable
{
    /// <summary>The replicated disk.</summary>
    public const string Device = "/dev/drbd0";

    private const string Agent = "drbd:resource";
    private static readonly DiskSpec Data = new("DATA", 32);

    private readonly ConcurrentDictionary<string, MachineDriver> _drivers = [];
    private readonly Dictionary<string, string> _parameters;
    private readonly TimeSpan _patience;

    public DrbdHosts(Lab lab, TimeSpan patience, params (string Name, string Value)[] parameters)
    {
        (Lab, _patience) = (lab, patience);
        _parameters = new Dictionary<string, string>
        {
            ["volume.0.device"] = Device,
            ["volume.0.disk"] = Data.Path,
            ["create-metadata"] = "if-missing",
            ["initial-source"] = "n1",
            ["net.ping-int"] = "2",
            ["net.ping-timeout"] = "30",
            ["handlers.fence-peer"] = "/run/host/fence-peer",
        };
        foreach (var host in lab.Topology.Hosts)
        {
            _parameters[$"on.{host.Name}.address"] = $"{lab.Topology.Network("hb0").AddressOf(host)}:7789";
        }

        foreach (var (name, value) in parameters)
        {
            _parameters[name] = value;
        }
    }

    public Lab Lab { get; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Describes the disks of the machines.</summary>
    public static DiskSpec[] Disks => [Data];

    /// <summary>Gets the machines that run the driver, which a witness does not.</summary>
    private IEnumerable<string> Nodes =>
        Lab.Topology.Hosts.Select(host => host.Name).Where(name => name != CoreConfiguration.Witness);

    /// <summary>Boots the machines of a lab that is off.</summary>
    public async Task BootAsync()
    {
        foreach (var node in Nodes)
        {
            WriteHandler(Lab[node]);
            MachineDriver.Install(Lab[node], "drbd");
        }

        await Lab.TurnOnAsync(Cancellation);
    }

    /// <summary>Starts the resource on all nodes.</summary>
    public Task JoinAllAsync() => Task.WhenAll(Nodes.Select(JoinAsync));

    /// <summary>Takes up the driver of a machine that has booted, and starts the resource there.</summary>
    public async Task JoinAsync(string node)
    {
        _drivers[node] = await MachineDriver.ActivateAsync(Lab, Lab[node], _patience, Cancellation);
        await DoAsync(node, ResourceAction.Start);
    }

    /// <summary>Has an action carried out that must succeed.</summary>
    public async Task<ExecuteResponse> DoAsync(
        string node, ResourceAction action, params (string Name, string Value)[] meta)
    {
        var response = await TryAsync(node, action, meta);
        Assert.True(response.Outcome == Outcome.Ok, $"{action} on {node}: {response.Outcome}, {response.Reason}");
        return response;
    }

    /// <summary>Has an action carried out, however it ends.</summary>
    public Task<ExecuteResponse> TryAsync(
        string node, ResourceAction action, params (string Name, string Value)[] meta) =>
        _drivers[node].ActAsync(action, Agent, _parameters, Cancellation, meta);

    /// <summary>Returns what the driver of a node says is wrong.</summary>
    public async Task<string> ProblemsAsync(string node) =>
        string.Join('\n', (await _drivers[node].HealthAsync(Cancellation)).Problems);

    /// <summary>Returns whether a node may be promoted with data that is surely the newest.</summary>
    public async Task<bool> IsUpToDateAsync(string node) =>
        (await TryAsync(node, ResourceAction.Monitor)).Attributes.Contains(
            new AttributeChange { Name = "promotion:r0", Value = "10000" });

    /// <summary>Begins to write numbered blocks; each that was acknowledged is noted outside of the machine.</summary>
    public Task WriteAsync(string node) => NumberedBlocks.WriteAsync(Lab[node], Device);

    /// <summary>Returns how many blocks were acknowledged.</summary>
    public int Acknowledged(string node) => NumberedBlocks.Acknowledged(Lab[node]);

    /// <summary>Checks on a node that every block is there up to a number.</summary>
    public Task CheckAsync(string node, int last) => NumberedBlocks.CheckAsync(Lab[node], Device, last);

    /// <summary>Runs a script on a node; it must succeed.</summary>
    public async Task RunAsync(string node, string script) =>
        (await Lab[node].ExecuteAsync(["sh", "-c", script], _patience, Cancellation)).EnsureSuccess();

    public async ValueTask DisposeAsync()
    {
        foreach (var driver in _drivers.Values)
        {
            driver.Dispose();
        }

        await Lab.DisposeAsync();
    }

    // What the core does for a whole cluster: DRBD's kernel waits for its word, 7, that the peer is off; drbd.conf(5).
    private void WriteHandler(Host host)
    {
        // DRBD 8.4 does not say which peer it means, since it has only one.
        var choices = Lab.Topology.Hosts.Index().Where(peer => peer.Item != host.Spec)
            .Select(peer => $"{peer.Index}|'') bmc={IpmiSimulator.AddressOf(peer.Item, Lab.Topology)};; ");
        var path = Path.Combine(host.Home, "fence-peer");
        File.WriteAllText(path, $"""
            #!/bin/sh
            case $DRBD_PEER_NODE_ID in {string.Concat(choices)}esac
            printf '%s\n' ip=$bmc username={IpmiSimulator.User} password={IpmiSimulator.Password} \
                lanplus=1 cipher=3 power_wait=1 action=off | fence_ipmilan >>/run/host/log/fence-peer 2>&1 && exit 7
            exit 1

            """);
        File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
    }
}
