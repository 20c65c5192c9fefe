using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microkernel.Consensus.Transport.Links;
using Microkernel.Raft.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Consensus.Transport;

/// <summary>
/// Carries messages on one link for each pair of members, over one of their addresses at a time; gRPC carries
/// snapshots. The host has this transport as a singleton, maps <c>RaftTransportService</c> of Microkernel.StoreServer,
/// and calls its <c>AddRaftLinks</c>.
/// </summary>
public sealed class GrpcRaftTransport : IRaftTransport
{
    private readonly GrpcRaftTransportOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ConcurrentDictionary<ulong, PeerConnection> _connections = new();
    private readonly Lock _lock = new();
    private IRaftReceiver? _receiver;
    private IReadOnlyCollection<RaftPeer> _peers = [];
    private bool _isStopped;

    /// <summary>Creates the transport; nothing is sent before <see cref="Start"/>.</summary>
    public GrpcRaftTransport(GrpcRaftTransportOptions options, TimeProvider time, ILoggerFactory loggers)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(loggers);
        _options = options;
        _time = time;
        _logger = loggers.CreateLogger<GrpcRaftTransport>();
        Incarnations = new PeerIncarnations(time);
        Admission = new PeerAdmission(this);
        Links = new LinkTable(this, _logger);
    }

    internal GrpcRaftTransportOptions Options => _options;

    internal TimeProvider Time => _time;

    /// <summary>Tells this process from all others that may speak for the same member.</summary>
    internal ulong Instance { get; } = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    internal PeerIncarnations Incarnations { get; }

    internal PeerAdmission Admission { get; }

    internal LinkTable Links { get; }

    /// <summary>The member to receive for; null before the start and after the end.</summary>
    internal IRaftReceiver? Receiver => _isStopped ? null : Volatile.Read(ref _receiver);

    /// <inheritdoc/>
    public void Start(IRaftReceiver receiver)
    {
        lock (_lock)
        {
            Volatile.Write(ref _receiver, receiver);
            Connect();
        }
    }

    /// <inheritdoc/>
    public void SetPeers(IReadOnlyCollection<RaftPeer> peers)
    {
        lock (_lock)
        {
            _peers = [.. peers];
            Connect();
        }
    }

    /// <inheritdoc/>
    public void Send(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (_connections.TryGetValue(message.To, out var connection))
        {
            connection.Send(message);
        }
    }

    /// <inheritdoc/>
    public Task SendSnapshotAsync(Message notice, ISnapshotSource source, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(notice);
        return _connections.TryGetValue(notice.To, out var connection)
            ? connection.SendSnapshotAsync(notice, source, cancellationToken)
            : throw new IOException($"Member {notice.To} has no address.");
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _isStopped = true;
        }

        await Task.WhenAll(_connections.Values.Select(connection => connection.DisposeAsync().AsTask()));
        _connections.Clear();
        Links.Close();
    }

    internal Hello HelloTo(ulong member)
    {
        var self = Volatile.Read(ref _receiver) ?? throw PeerAdmission.NotRunning();
        return new Hello
        {
            ClusterId = self.ClusterId,
            From = self.MemberId,
            To = member,
            StorageId = self.StorageId,
            Instance = Instance,
        };
    }

    /// <summary>Notes the end of a link.</summary>
    /// <param name="hello">Who sent on it.</param>
    /// <param name="hasEnded">The member closed it; false when it was only given up.</param>
    internal void LinkClosed(Hello hello, bool hasEnded)
    {
        if (Incarnations.Close(hello.From, hello.Instance) && hasEnded)
        {
            Receiver?.ReportDisconnected(hello.From);
        }
    }

    private void Connect()
    {
        if (_receiver is null || _isStopped)
        {
            return;
        }

        foreach (var peer in _peers.Where(peer => peer.Addresses.Count > 0))
        {
            if (_connections.TryGetValue(peer.Id, out var known))
            {
                known.Update(peer);
            }
            else
            {
                _connections[peer.Id] = new PeerConnection(peer, this, _receiver, _logger);
            }
        }

        foreach (var id in _connections.Keys.Except(_peers.Select(peer => peer.Id)).ToList())
        {
            if (_connections.TryRemove(id, out var gone))
            {
                _ = gone.DisposeAsync().AsTask();
            }
        }
    }
}
