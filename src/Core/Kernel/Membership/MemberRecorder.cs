using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>For one term, gathers the evidence for <see cref="MembershipPolicy"/> and records its verdicts.</summary>
internal sealed class MemberRecorder(
    LeaderToken leader, LeaderWriter writer, IQuorum quorum, ClusterTracker tracker, PeerTable peers,
    CoreHealthMonitor cores, SilenceChecker silences, FencingCoordinator fencing, NodeIdentity self,
    EventRecorder events, TimeProvider time)
{
    private readonly StaleHeartbeatFilter _staleHeartbeats = new(peers, time);
    private readonly long _leadingSince = time.GetTimestamp();

    /// <summary>The evidence has changed.</summary>
    public void Watch(Triggers on) => on
        .Event(wake => peers.Changed += wake, wake => peers.Changed -= wake)
        .Event(wake => silences.Changed += wake, wake => silences.Changed -= wake);

    public async Task RecordAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var changes = Judge(snapshot, ct);
        if (changes.Any(change => change.After.State == MemberState.Unclean))
        {
            // A leader that is cut off hears nobody. Its verdict would wait in the log, and be committed when the
            // network returns and it is no longer true. A read waits for a majority, and leaves nothing behind.
            await writer.CommitAsync(new Transaction(), ct);
            snapshot = tracker.Current;
            changes = quorum.LeadsIn(leader.Term) ? Judge(snapshot, ct) : [];
        }

        var verdicts = new Transaction();
        foreach (var (node, _, after) in changes)
        {
            // A record that has changed meanwhile, as when an operator confirms a node off, is judged again.
            verdicts.IfUnchanged(Tables.Members, node, snapshot).Put(Tables.Members, node, after);
            // What was tried against an earlier incarnation is no longer true of this one.
            if (after.State == MemberState.Online && snapshot.FenceResults.GetValueOrDefault(node) is { Proof: null })
            {
                verdicts.Delete(Tables.FenceResults, node);
            }
        }

        if (changes.Count == 0 || await writer.CommitAndWaitAsync(verdicts, ct) is null)
        {
            return;
        }

        foreach (var change in changes)
        {
            if (change.After.State != change.Before.State || change.After.Incarnation != change.Before.Incarnation)
            {
                Report(change);
            }
        }
    }

    /// <summary>
    /// Whether the rings miss a node that is not yet judged to be lost, because its core answered lately.
    /// </summary>
    public bool IsAnyNodeSuspect(ClusterSnapshot snapshot) => snapshot.Members.Any(member =>
        member.Value.State == MemberState.Online && member.Key != self.Node &&
        peers.Find(member.Key)?.Change.State == PeerState.Silent);

    private IReadOnlyList<MemberChange> Judge(ClusterSnapshot snapshot, CancellationToken ct)
    {
        _staleHeartbeats.Observe(snapshot);
        silences.Follow(snapshot, ct);
        var input = new MembershipInput(
            snapshot, self.Node, time.GetUtcNow(),
            peers.ListeningSince is { } listening ? time.GetElapsedTime(listening) : null,
            time.GetElapsedTime(_leadingSince),
            node => peers.Find(node)?.Change, _staleHeartbeats.Include,
            node => peers.Find(node)?.CoreDetachedSince is { } detached ? time.GetElapsedTime(detached) : null,
            quorum.SinceAnswer, fencing.IsUnderWay, cores.Of)
        {
            Silence = node => silences.Of(snapshot, node),
            CanVote = quorum.CanLead,
        };
        return MembershipPolicy.Evaluate(input);
    }

    private void Report(MemberChange change)
    {
        switch (change.After.State)
        {
            case MemberState.Online:
                events.Record(MembershipEvents.Joined(change.Node, change.After.Reason));
                break;
            case MemberState.Unclean:
                if (peers.Find(change.Node)
                    is { Change.State: not PeerState.Heard, HeardAt: { } last })
                {
                    events.Record(MembershipEvents.Silent(change.Node, time.GetElapsedTime(last)));
                }

                events.Record(MembershipEvents.Lost(change.Node, change.After.Reason));
                break;
            case MemberState.Offline:
                events.Record(MembershipEvents.Left(change.Node, change.After.Reason));
                break;
        }
    }
}
