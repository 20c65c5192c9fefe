using Microkernel.Driver.V1;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// On the leader of a large cluster, asks the core and the observers of each node without a vote that it does not hear.
/// Voters need no asking: they answer Raft many times a second.
/// </summary>
internal sealed class SilenceChecker(
    PeerInquiry inquiry, PeerTable peers, IQuorum quorum, ClusterTracker tracker, NodeIdentity self, TimeProvider time,
    KernelContext context)
{
    /// <summary>Between rounds about a node that has given no sign of life.</summary>
    private static readonly TimeSpan SlowInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, SilenceCheck> _checks = [];

    /// <summary>A finding changed.</summary>
    public event Action? Changed;

    /// <summary>Begins to ask about the nodes that are in doubt, and ends that for all others.</summary>
    public void Follow(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var doubted = quorum.IsLeader && ClusterSize.IsLarge(snapshot) && peers.ListeningSince is not null
            ? snapshot.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name())
                .Where(node => IsInDoubt(snapshot, node)).ToList()
            : [];
        foreach (var node in _checks.Keys.Except(doubted).ToList())
        {
            _checks.Remove(node);
        }

        foreach (var node in doubted.Except(_checks.Keys).ToList())
        {
            _checks[node] = new SilenceCheck();
            context.Spawn(CheckAsync(node, _checks[node], ct));
        }
    }

    /// <summary>What is known of a node; null where nobody is asked about it.</summary>
    public SilenceFinding? Of(ClusterSnapshot snapshot, string node)
    {
        // It may have fallen silent just after the last look.
        return _checks.GetValueOrDefault(node)?.Finding
            ?? (ClusterSize.IsLarge(snapshot) && !quorum.Votes(node) ? SilenceFinding.MayLive : null);
    }

    private bool IsInDoubt(ClusterSnapshot snapshot, string node) =>
        node != self.Node && peers.Find(node)?.Change is not { State: PeerState.Heard, Deaf: false }
        && snapshot.Members.GetValueOrDefault(node)?.State is not (MemberState.Offline or MemberState.Unclean)
        && !quorum.Votes(node);

    private async Task CheckAsync(string node, SilenceCheck check, CancellationToken ct)
    {
        var timeout = tracker.Current.Cluster.HeartbeatTimeout;
        // A new leader has heard few nodes yet, and nearly all are about to be heard. It does not connect to
        // those that answer it in Raft.
        if (peers.Find(node)?.HeardAt is null)
        {
            do
            {
                await Task.Delay(timeout, time, ct).Ended();
            }
            while (quorum.SinceAnswer(node) < timeout && Continues(node, check, ct));
        }

        var asked = new Dictionary<string, Task>();
        while (Continues(node, check, ct))
        {
            foreach (var other in HeartbeatTopology.ObserversOf(tracker.Current, node).Prepend(node)
                .Where(other => other != self.Node && asked.GetValueOrDefault(other) is not { IsCompleted: false }))
            {
                asked[other] = AskAsync(other, node, check, ct);
            }

            var isOpen = Of(tracker.Current, node) == SilenceFinding.MayLive;
            await Task.Delay(isOpen ? timeout / SilenceCheck.Rounds : SlowInterval, time, ct).Ended();
            Record(check, check.EndRound);
        }
    }

    private bool Continues(string node, SilenceCheck check, CancellationToken ct) =>
        !ct.IsCancellationRequested && _checks.GetValueOrDefault(node) == check;

    private async Task AskAsync(string other, string node, SilenceCheck check, CancellationToken ct)
    {
        var answer = await inquiry.AskAsync(other, node, ct);
        if (answer is not null && other == node)
        {
            Record(check, check.CoreAnswered);
        }
        else if (answer is { HasHearsPeer: true })
        {
            Record(check, () => check.ObserverAnswered(other, answer.HearsPeer));
        }
    }

    private void Record(SilenceCheck check, Action update)
    {
        var before = check.Finding;
        update();
        if (check.Finding != before)
        {
            Changed?.Invoke();
        }
    }
}
