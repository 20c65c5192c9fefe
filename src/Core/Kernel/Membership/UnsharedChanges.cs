using Microkernel.Consensus;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Keeps the states of the store at which the other of two nodes may still be. A leader knows of a commit before its
/// follower does, and a cut can fall in between.
/// </summary>
internal sealed class UnsharedChanges(IRaftMember raft, ClusterTracker tracker) : Controller(Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Queue<ClusterSnapshot> _before = [];

    /// <summary>The state before each such change.</summary>
    public IReadOnlyList<ClusterSnapshot> Before => [.. _before];

    public override void Watch(Triggers on)
    {
        on.Quorum();
        tracker.Replaced += Remember;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (_before.Count == 0 || !raft.Status.HasQuorum)
        {
            return null;
        }

        try
        {
            // The heartbeat that confirms a read tells the follower what is committed.
            await raft.ReadIndexAsync(ct);
        }
        catch (RaftUnavailableException)
        {
            return RetryInterval;
        }

        while (_before.TryPeek(out var oldest) && oldest.Revision < snapshot.Revision)
        {
            _before.Dequeue();
        }

        return _before.Count == 0 ? null : Interval;
    }

    private void Remember(ClusterSnapshot before, ClusterSnapshot after)
    {
        var status = raft.Status;
        if (TakeoverPolicy.Other(status) is not { } other || status.LeaderId == other)
        {
            _before.Clear();
        }
        else if (before.ContentRevision != after.ContentRevision)
        {
            _before.Enqueue(before);
            Wake();
        }
    }
}
