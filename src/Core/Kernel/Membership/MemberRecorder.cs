using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>For one term, records the verdicts of <see cref="MembershipPolicy"/>.</summary>
internal sealed class MemberRecorder(
    LeaderToken leader, LeaderWriter writer, IQuorum quorum, ClusterTracker tracker, PeerTable peers,
    NodeObserver observer, MemberDirectory directory, NodeIdentity self, EventRecorder events, TimeProvider time)
{
    private readonly long _leadingSince = time.GetTimestamp();
    private readonly Dictionary<string, TimeSpan> _lastSilentAt = [];
    private readonly JointStart _jointStart = new();

    /// <summary>The evidence has changed.</summary>
    public void Watch(Triggers on) => on
        .Event(wake => peers.Changed += wake, wake => peers.Changed -= wake)
        .Event(wake => observer.Changed += wake, wake => observer.Changed -= wake);

    public async Task RecordAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var changes = Judge(snapshot);
        if (changes.Any(change => change.After.State == MemberState.Unclean))
        {
            // A leader that is cut off hears nobody. Its verdict would wait in the log, and be committed when the
            // network returns and it is no longer true. A read waits for a majority, and leaves nothing behind.
            await writer.CommitAsync(new Transaction(), ct);
            snapshot = tracker.Current;
            changes = quorum.LeadsIn(leader.Term) ? Judge(snapshot) : [];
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
                if (HasBootedSinceRequest(snapshot, node))
                {
                    verdicts.IfUnchanged(Tables.FenceRequests, node, snapshot).Delete(Tables.FenceRequests, node);
                }
            }

            if (after.State == MemberState.Online && !observer.Of(snapshot, node).IsBeingFenced)
            {
                verdicts.Delete(Tables.InFlightFencings, node);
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
    /// The decision to fence a lost node, which expires when the node answers again or is confirmed off. Null for a
    /// node that is fenced for a failed stop, or that may have lost some of its disks.
    /// </summary>
    public FencingDecision? DecisionToFence(ClusterSnapshot snapshot, string node) =>
        MayReturn(snapshot, node) ? new FencingDecision(() => IsStillLost(tracker.Current, node), time) : null;

    /// <summary>
    /// Whether a node that was lost for its silence is heard again, and its core still has time to answer. Connections
    /// take seconds longer than heartbeats to recover.
    /// </summary>
    public bool IsReturning(ClusterSnapshot snapshot, string node)
    {
        if (!MayReturn(snapshot, node) || snapshot.FenceRequests.ContainsKey(node))
        {
            _lastSilentAt.Remove(node);
            return false;
        }

        var evidence = observer.Of(snapshot, node);
        if (evidence.IsSilent)
        {
            _lastSilentAt[node] = time.Uptime();
        }

        return evidence is { IsSilent: false, IsHeard: true, CoreDetached: null }
            && _lastSilentAt.TryGetValue(node, out var at) && time.Uptime() - at < snapshot.Cluster.CoreTimeout;
    }

    private static bool MayReturn(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Unclean
        && !UnfencingPolicy.StepsOf(snapshot, node).Any();

    private bool IsStillLost(ClusterSnapshot snapshot, string node) => snapshot.FenceRequests.ContainsKey(node)
        || (MayReturn(snapshot, node) && !IsReturning(snapshot, node)
            && snapshot.Cluster.FencingEnabled && !FencingHold.HoldsFencing(snapshot, node)
            && !MembershipPolicy.WouldAdmit(InputOf(snapshot), observer.Of(snapshot, node)));

    /// <summary>A boot has ended all that the fencing was meant to end.</summary>
    private static bool HasBootedSinceRequest(ClusterSnapshot snapshot, string node) =>
        snapshot.FenceRequests.GetValueOrDefault(node) is { BootId: [_, ..] requested }
        && snapshot.Reports.GetValueOrDefault(node) is { BootId: [_, ..] present } && present != requested;

    private IReadOnlyList<MemberChange> Judge(ClusterSnapshot snapshot)
    {
        var input = InputOf(snapshot);
        var changes = _jointStart.Filter(input, MembershipPolicy.Evaluate(input));
        return [.. changes.Where(change => !AdmitsReplacedMachine(change))];
    }

    /// <summary>The last report of a machine can be committed after the machine was taken out of the cluster.</summary>
    private bool AdmitsReplacedMachine(MemberChange change) =>
        change is { Before: { State: MemberState.Offline, Incarnation: "" }, After.State: MemberState.Online }
        && directory.Find(change.Node) is null;

    private MembershipInput InputOf(ClusterSnapshot snapshot) =>
        new(snapshot, self.Node, time.GetUtcNow(), time.GetElapsedTime(_leadingSince), observer.All(snapshot));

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
