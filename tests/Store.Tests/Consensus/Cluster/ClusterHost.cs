using System.Net;
using System.Text;
using Microkernel.Consensus;
using Microkernel.Consensus.Transport;
using Microkernel.StoreServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Consensus.Tests.Cluster;

/// <summary>Members in this process that reach each other on loopback.</summary>
internal sealed class ClusterHost : IAsyncDisposable
{
    private readonly Dictionary<ulong, Node> _nodes = [];
    private readonly List<Node> _copies = [];
    private readonly Dictionary<ulong, FaultyFileSystem> _files = [];
    private readonly Action<RaftMemberOptions>? _configure;

    private ClusterHost(string directory, IReadOnlyList<RaftPeer> peers, Action<RaftMemberOptions>? configure)
    {
        Directory = directory;
        Peers = peers;
        _configure = configure;
    }

    public string Directory { get; }

    public IReadOnlyList<RaftPeer> Peers { get; }

    public IEnumerable<RaftMember> Members => _nodes.Values.Select(node => node.Member);

    /// <summary>The disk of a member.</summary>
    public FaultyFileSystem Files(ulong id)
    {
        if (!_files.TryGetValue(id, out var files))
        {
            _files[id] = files = new FaultyFileSystem();
        }

        return files;
    }

    public static async Task<ClusterHost> StartAsync(
        int members, Action<RaftMemberOptions>? configure = null, int addresses = 1)
    {
        var peers = Enumerable.Range(1, members)
            .Select(id => new RaftPeer(
                (ulong)id, $"node{id}",
                [.. Enumerable.Range(0, addresses).Select(_ => $"127.0.0.1:{TestPorts.Reserve()}")]))
            .ToList();
        var directory = System.IO.Directory.CreateTempSubdirectory("raft-").FullName;
        var cluster = new ClusterHost(directory, peers, configure);
        foreach (var peer in peers)
        {
            await cluster.StartMemberAsync(peer.Id);
        }

        return cluster;
    }

    public RaftMember Member(ulong id) => _nodes[id].Member;

    public RegisterMachine Machine(ulong id) => _nodes[id].Machine;

    public GrpcRaftTransport Transport(ulong id) => _nodes[id].App.Services.GetRequiredService<GrpcRaftTransport>();

    public string DirectoryOf(ulong id) => Path.Combine(Directory, $"node{id}");

    /// <summary>Starts a member.</summary>
    /// <param name="id">The member.</param>
    /// <param name="joining">Says that it joins a cluster that runs, and where it listens.</param>
    /// <param name="moved">Where it listens now; the others are not told.</param>
    public async Task StartMemberAsync(ulong id, RaftPeer? joining = null, RaftPeer? moved = null) =>
        _nodes[id] = await StartAsync(
            joining ?? moved ?? Peers.Single(peer => peer.Id == id), DirectoryOf(id), joining is not null);

    /// <summary>Starts another member with the same identity, on a copy of its directory and another address.</summary>
    public async Task<RaftMember> StartCopyAsync(ulong id, string directory)
    {
        var peer = new RaftPeer(id, $"copy{id}", [$"127.0.0.1:{TestPorts.Reserve()}"]);
        var copy = await StartAsync(peer, directory, joins: false);
        _copies.Add(copy);
        return copy.Member;
    }

    private async Task<Node> StartAsync(RaftPeer peer, string directory, bool joins)
    {
        var id = peer.Id;
        var transport = new GrpcRaftTransport(
            new GrpcRaftTransportOptions { SnapshotChunkBytes = 1000 }, TimeProvider.System,
            NullLoggerFactory.Instance);
        var app = await ServeAsync(transport, peer);
        var options = new RaftMemberOptions
        {
            Id = id,
            DataDirectory = directory,
            SegmentBytes = 256 * 1024,
            JoinExistingCluster = joins,
        };
        foreach (var other in Peers)
        {
            options.Peers.Add(other);
        }

        _configure?.Invoke(options);
        var machine = new RegisterMachine();
        var member = await RaftMember.StartAsync(
            options,
            Files(id),
            machine,
            transport,
            TimeProvider.System,
            NullLoggerFactory.Instance,
            CancellationToken.None);
        return new Node(member, machine, app);
    }

    /// <summary>Ends a member without letting it hand over.</summary>
    public async Task KillAsync(ulong id)
    {
        var node = _nodes[id];
        _nodes.Remove(id);
        await node.Member.KillAsync();
        await node.App.DisposeAsync();
        await node.Member.DisposeAsync();
    }

    public async Task<RaftMember> LeaderAsync()
    {
        RaftMember? leader = null;
        await Eventually.TrueAsync(
            () => (leader = Members.FirstOrDefault(member => member.Status.IsQuorateLeader)) is not null,
            () => string.Join("; ", Members.Select(member => member.Status)));
        return leader!;
    }

    /// <summary>Changes the membership on the leader: on a busy machine that may change at any time.</summary>
    public async Task ChangeAsync(Func<RaftMember, MembershipChange> change)
    {
        for (var attempt = 0; ; attempt++)
        {
            var leader = await LeaderAsync();
            try
            {
                await leader.ChangeMembershipAsync(change(leader), CancellationToken.None);
                return;
            }
            catch (RaftUnavailableException) when (attempt < 20)
            {
                // Another leads by now.
            }
        }
    }

    public static Task<object?> ProposeAsync(RaftMember member, string value) =>
        member.ProposeAsync(Encoding.UTF8.GetBytes(value), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes.Values.Concat(_copies))
        {
            await node.Member.DisposeAsync();
            await node.App.DisposeAsync();
        }

        System.IO.Directory.Delete(Directory, recursive: true);
    }

    private static async Task<WebApplication> ServeAsync(GrpcRaftTransport transport, RaftPeer peer)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddGrpc(options => options.MaxReceiveMessageSize = null);
        builder.Services.AddSingleton(transport).AddRaftLinks();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            foreach (var address in peer.Addresses)
            {
                kestrel.Listen(IPEndPoint.Parse(address), listen => listen.Protocols = HttpProtocols.Http2);
            }
        });
        var app = builder.Build();
        app.MapGrpcService<RaftTransportService>();
        await app.StartAsync();
        return app;
    }

    private sealed record Node(RaftMember Member, RegisterMachine Machine, WebApplication App);
}
