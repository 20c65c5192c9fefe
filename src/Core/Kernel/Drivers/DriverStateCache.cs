using System.Collections.Immutable;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Kernel.Drivers;

/// <summary>What one driver instance has reported on its state stream. Any thread may read it.</summary>
internal sealed class DriverStateCache(TimeProvider time)
{
    private ImmutableDictionary<string, ResourceChange> _resources = [];
    private ImmutableDictionary<string, PeerChange> _peers = [];
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _sequence;

    /// <summary>Unspecified before the first message.</summary>
    public Health Health { get; private set; } = new();

    /// <summary>When the last message came; null before the first.</summary>
    public Timestamp? Heard { get; private set; }

    public IReadOnlyList<ResourceChange> Resources =>
        [.. _resources.Values.OrderBy(change => change.Resource, StringComparer.Ordinal)];

    public IReadOnlyList<PeerChange> Peers => [.. _peers.Values];

    /// <summary>Completes at the next message.</summary>
    public Task NextChange => _changed.Task;

    /// <exception cref="IOException">Messages are missing: a new stream, with a snapshot, is needed.</exception>
    public void Apply(WatchStateResponse message, bool isFirst)
    {
        CheckSequence(message, isFirst);
        if (message.Snapshot is { } all)
        {
            _resources = _resources.Clear().SetItems(
                all.Resources.Select(change => KeyValuePair.Create(change.Resource, change)));
            _peers = _peers.Clear().SetItems(all.Peers.Select(change => KeyValuePair.Create(change.Node, change)));
            Health = all.Health ?? new Health();
        }
        else if (message.Resource is { } resource)
        {
            _resources = _resources.SetItem(resource.Resource, resource);
        }
        else if (message.Peer is { } peer)
        {
            _peers = _peers.SetItem(peer.Node, peer);
        }

        Health = message.Health ?? Health;
        Heard = time.GetUtcNow().ToTimestamp();
        _sequence = message.Sequence;
        _changed.SetResult();
        _changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private void CheckSequence(WatchStateResponse message, bool isFirst)
    {
        var isSnapshot = message.Snapshot is not null;
        if (isFirst != isSnapshot)
        {
            throw new IOException(
                isFirst ? "its stream does not begin with a snapshot" : "a second snapshot on one stream");
        }

        var expected = message.Beat is null ? _sequence + 1 : _sequence;
        if (!isSnapshot && message.Sequence != expected)
        {
            throw new IOException($"a gap in its stream: number {message.Sequence} instead of {expected}");
        }
    }
}
