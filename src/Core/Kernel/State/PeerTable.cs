using System.Collections.Immutable;
using Microkernel.Driver.V1;

namespace Microkernel.Kernel.State;

/// <summary>What this node's heartbeat driver last reported of a peer.</summary>
/// <param name="Change">The driver's message.</param>
/// <param name="CoreDetachedSince">Monotonic time since which its heartbeats come without its core; else null.</param>
/// <param name="HeardAt">Monotonic time at which it was last heard on any ring; null when it never was.</param>
internal sealed record PeerView(PeerChange Change, long? CoreDetachedSince, long? HeardAt);

/// <summary>The state of the peers on the rings, as this node's active heartbeat driver reports it.</summary>
internal sealed class PeerTable(TimeProvider time)
{
    /// <summary>Immutable, since the status reads it from other threads.</summary>
    private ImmutableSortedDictionary<string, PeerView> _peers =
        ImmutableSortedDictionary.Create<string, PeerView>(StringComparer.Ordinal);

    /// <summary>Since when each node is a peer; null before the first configuration.</summary>
    private Dictionary<string, long>? _expected;

    /// <summary>A peer's state, or whether anyone listens, changed.</summary>
    public event Action? Changed;

    /// <summary>
    /// Monotonic time since which a configured driver listens without a break; null while none does, when nothing may
    /// be concluded from silence.
    /// </summary>
    public long? ListeningSince { get; private set; }

    /// <summary>What is known of a peer; null when nothing is.</summary>
    public PeerView? Find(string node) => _peers.GetValueOrDefault(node);

    /// <summary>What is known of all peers.</summary>
    public IReadOnlyList<PeerView> All => [.. _peers.Values];

    /// <summary>Whether a node should be heard here: it is a peer, and has had some time to learn that.</summary>
    public bool Expects(string node, TimeSpan grace)
    {
        return _expected is not { } expected || expected.TryGetValue(node, out var since)
            && (time.GetElapsedTime(since) > grace || _peers.GetValueOrDefault(node)?.HeardAt is not null);
    }

    /// <summary>Forgets all but some nodes, since the driver will not report that the others fall silent.</summary>
    public void Expect(IReadOnlySet<string> nodes)
    {
        var now = time.GetTimestamp();
        _expected = nodes.ToDictionary(node => node, node => _expected?.GetValueOrDefault(node, now) ?? now);
        if (_peers.Keys.Except(nodes).ToList() is [_, ..] former)
        {
            _peers = _peers.RemoveRange(former);
            Changed?.Invoke();
        }
    }

    /// <summary>The driver was configured and listens from now on.</summary>
    public void StartListening()
    {
        _peers = _peers.Clear();
        ListeningSince = time.GetTimestamp();
        Changed?.Invoke();
    }

    /// <summary>No driver listens any more.</summary>
    public void StopListening()
    {
        if (ListeningSince is null)
        {
            return;
        }

        ListeningSince = null;
        _peers = _peers.Clear();
        Changed?.Invoke();
    }

    /// <summary>Takes in what the driver says.</summary>
    public void Update(IEnumerable<PeerChange> changes)
    {
        var matters = false;
        foreach (var change in changes.Where(change => _expected?.ContainsKey(change.Node) != false))
        {
            var before = _peers.GetValueOrDefault(change.Node);
            matters |= before is null || before.Change.State != change.State ||
                before.Change.CoreAttached != change.CoreAttached || before.Change.Deaf != change.Deaf ||
                before.Change.CoreEpoch != change.CoreEpoch ||
                !before.Change.Rings.Select(ring => ring.Heard)
                    .SequenceEqual(change.Rings.Select(ring => ring.Heard));
            var isDetached = change is { State: PeerState.Heard, CoreAttached: false };
            _peers = _peers.SetItem(change.Node, new PeerView(
                change, isDetached ? before?.CoreDetachedSince ?? time.GetTimestamp() : null, HeardAt(change)));
        }
        if (matters)
        {
            Changed?.Invoke();
        }
    }

    private long? HeardAt(PeerChange change)
    {
        var silences = change.Rings
            .Where(ring => ring.Silence is not null).Select(ring => ring.Silence.ToTimeSpan()).ToList();
        return silences.Count == 0
            ? null
            : time.GetTimestamp() - (long)(silences.Min().TotalSeconds * time.TimestampFrequency);
    }
}
