using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>What the leader knows when it decides which nodes are alive.</summary>
/// <param name="Snapshot">The store.</param>
/// <param name="Self">The leader's own name.</param>
/// <param name="Now">Wall clock, for records.</param>
/// <param name="Listening">How long this node's heartbeat driver has listened; null when it does not.</param>
/// <param name="Leading">How long this node has led.</param>
/// <param name="Peer">What the rings say of a node; null when nothing.</param>
/// <param name="HasStaleHeartbeat">Whether what they last heard of a node may be from before it was proven off.</param>
/// <param name="CoreDetached">How long a node's heartbeats have come without its core; null when its core is
/// there.</param>
/// <param name="SinceAnswer">How long ago a node's core last answered this leader; null when it never has.</param>
/// <param name="Fencing">Whether the fencing of a node is under way.</param>
/// <param name="Core">What this leader's checks say of a node's core; null when nothing.</param>
internal sealed record MembershipInput(
    ClusterSnapshot Snapshot, string Self, DateTimeOffset Now, TimeSpan? Listening, TimeSpan Leading,
    Func<string, PeerChange?> Peer, Func<string, bool> HasStaleHeartbeat, Func<string, TimeSpan?> CoreDetached,
    Func<string, TimeSpan?> SinceAnswer,
    Func<string, bool> Fencing, Func<string, CoreCondition?> Core)
{
    /// <summary>What came of asking about a node that is not heard; null where nobody is asked.</summary>
    public Func<string, SilenceFinding?> Silence { get; init; } = _ => null;

    /// <summary>Whether a node can be given a vote.</summary>
    public Func<string, bool> CanVote { get; init; } = _ => true;
}

/// <summary>A change of a node's membership state.</summary>
internal sealed record MemberChange(string Node, MemberRecord Before, MemberRecord After);

/// <summary>
/// Decides which nodes are online, lost or surely off, from heartbeats and the nodes' reports. Pure. Silence alone
/// never makes a node offline: that takes its own report that it left, a fence device's proof, or an operator's
/// confirmation.
/// </summary>
internal static class MembershipPolicy
{
    private const string HasLeft = "it stopped all that it ran and left";

    /// <summary>Changes that follow from the input; none when all is as recorded.</summary>
    public static IReadOnlyList<MemberChange> Evaluate(MembershipInput input)
    {
        var changes = new List<MemberChange>();
        foreach (var node in input.Snapshot.OfKind(Object.SpecOneofCase.Node))
        {
            var name = node.Metadata.Name;
            var before = input.Snapshot.Members.GetValueOrDefault(name) ?? new MemberRecord();
            var report = input.Snapshot.Reports.GetValueOrDefault(name);
            if (Judge(input, node, before, report) is not { } verdict)
            {
                continue;
            }

            if (verdict.State == MemberState.Unclean && IsSpared(input.Snapshot, name, before))
            {
                continue;
            }

            if (verdict.State == MemberState.Unclean && ShutdownGracePeriod.WaitFor(input, name, before) is { } wait)
            {
                verdict = (MemberState.Unspecified, wait);
            }

            var incarnation = verdict.State == MemberState.Online ? report!.Incarnation : before.Incarnation;
            if (verdict.State == before.State && incarnation == before.Incarnation)
            {
                continue;
            }

            changes.Add(new MemberChange(name, before, new MemberRecord
            {
                State = verdict.State,
                Since = input.Now.ToTimestamp(),
                Reason = verdict.Reason,
                Incarnation = incarnation,
                MayBeShutDown = verdict.State == MemberState.Unspecified,
            }));
        }
        ShutdownGracePeriod.Mark(input, changes);
        return changes;
    }

    /// <summary>
    /// Without startup fencing, a node whose core has never reported is waited for, unless somebody wants it fenced.
    /// </summary>
    private static bool IsSpared(ClusterSnapshot snapshot, string node, MemberRecord record) =>
        !snapshot.Cluster.StartupFencing && record is { State: MemberState.Unspecified, Incarnation: "" } &&
        !snapshot.Reports.ContainsKey(node) && !snapshot.FenceRequests.ContainsKey(node);

    private static (MemberState State, string Reason)? Judge(
        MembershipInput input, Object node, MemberRecord before, NodeReport? report)
    {
        var name = node.Metadata.Name;
        var mayJoin = before.State == MemberState.Online ||
            !UnfencingPolicy.MustReboot(input.Snapshot, name) && !UnfencingPolicy.Missing(input.Snapshot, name).Any();
        if (name == input.Self)
        {
            return report is { Left: true } ? (MemberState.Offline, HasLeft)
                : report is null || !mayJoin ? null
                : (MemberState.Online, "it leads");
        }

        if (node.Node.Addresses.Count > 0 && report is null
            && before is { State: MemberState.Unspecified, Incarnation: "" })
        {
            return (MemberState.Offline, "its host has yet to boot and join");
        }

        if (input.Fencing(name))
        {
            return null;
        }

        // One that left in order has power as well; only one that was seen to be off is off.
        if (input.Snapshot.FenceRequests.TryGetValue(name, out var request) &&
            before is not ({ State: MemberState.Unclean } or { State: MemberState.Offline, Proof: not null }))
        {
            return (MemberState.Unclean, request.Reason);
        }

        var witness = node.Node.Role == NodeRole.Witness;
        if (report is { Left: true } && before.State == MemberState.Online && report.Incarnation == before.Incarnation)
        {
            return (MemberState.Offline, HasLeft);
        }

        if ((before.State == MemberState.Online || StoreHistory.IsUnmet(before)) && Fault(input, name) is { } fault)
        {
            return (witness ? MemberState.Offline : MemberState.Unclean, fault);
        }

        if (input.Listening is not { } listening)
        {
            return JudgeWithoutRings(input, name, before, report, mayJoin, witness);
        }

        var peer = input.Peer(name);
        return peer is { State: PeerState.Heard } && !(before.Proof is not null && input.HasStaleHeartbeat(name))
            ? mayJoin ? JudgeHeard(input, name, before, report, peer!, witness) : null
            : JudgeSilent(input, name, before, peer, listening, witness);
    }

    /// <summary>Says what is wrong with a core that has not worked for too long; null where nothing is.</summary>
    private static string? Fault(MembershipInput input, string name)
    {
        var bound = input.Snapshot.Cluster.CoreTimeout;
        // A leader that reaches nobody first tries to hand over.
        if (LeaderFitness.ReachesNobody(input.Snapshot, input.Self, input.Core, TimeSpan.Zero))
        {
            bound *= 2;
        }

        return input.Core(name) is { } core && core.HasFailed(bound)
            ? $"its core {core.Fault}, for {core.For.TotalSeconds:F0} s now"
            : null;
    }

    /// <summary>No heartbeat driver listens: all that is known is whether cores answer.</summary>
    private static (MemberState, string)? JudgeWithoutRings(
        MembershipInput input, string name, MemberRecord before, NodeReport? report, bool mayJoin, bool witness)
    {
        var hasRings = input.Snapshot.OfKind(Object.SpecOneofCase.Ring).Any();
        var isNew = before.Incarnation != report?.Incarnation;
        if (!hasRings && report is { Left: false } &&
            (before.State == MemberState.Unspecified || (before.State != MemberState.Unclean && isNew && mayJoin)))
        {
            return (MemberState.Online, "it reported; no ring is declared, so its loss would be seen late");
        }

        // The driver may be about to listen.
        if (input.Leading < input.Snapshot.Cluster.PostJoinDelay)
        {
            return null;
        }

        if (hasRings && before.State == MemberState.Unspecified && Fault(input, name) is { } fault)
        {
            return (witness ? MemberState.Offline : MemberState.Unclean, fault);
        }

        return report is { Left: false } && mayJoin && input.Core(name) is { Fault: null } &&
            (isNew || before.Proof is null && !WasFenced(input, name))
            ? (MemberState.Online, "its core answers")
            : null;
    }

    private static (MemberState, string)? JudgeHeard(
        MembershipInput input, string name, MemberRecord before, NodeReport? report, PeerChange peer, bool witness)
    {
        if (input.CoreDetached(name) is { } detached && before.State == MemberState.Online && !witness)
        {
            var bound = input.Snapshot.Cluster.CoreTimeout;
            return detached < bound
                ? null
                : (MemberState.Unclean,
                    $"its heartbeats come but its core has been missing for {detached.TotalSeconds:F0} s");
        }
        if (peer.Deaf && !MayLive(input, name, before))
        {
            const string OneWay = "its heartbeats arrive, but ours reach it on no ring, and its core does not answer";
            return before.State == MemberState.Online
                ? (witness ? MemberState.Offline : MemberState.Unclean, OneWay)
                : null;
        }
        if (report is null || report.Left || (peer.CoreEpoch != 0 && peer.CoreEpoch != report.CoreEpoch))
        {
            return null;
        }

        if (before.State == MemberState.Offline && before.Incarnation == report.Incarnation && before.Proof is not null)
        {
            return (MemberState.Unclean, "its heartbeats arrive though it was recorded as off: fencing did not hold");
        }

        // Heartbeats alone do not bring back a node that may have been lost for its core.
        if ((before.State == MemberState.Unclean || witness && before.State == MemberState.Offline) &&
            before.Incarnation == report.Incarnation
            && (input.Core(name) is not { Fault: null } || input.CoreDetached(name) is not null))
        {
            return null;
        }

        return before.State == MemberState.Unclean && before.Incarnation == report.Incarnation && WasFenced(input, name)
            ? null
            : (MemberState.Online, before.State == MemberState.Unclean
                ? "its heartbeats arrive again"
                : "its heartbeats arrive and its core reported");
    }

    private static (MemberState, string)? JudgeSilent(
        MembershipInput input, string name, MemberRecord before, PeerChange? peer, TimeSpan listening, bool witness)
    {
        if (before.State is MemberState.Offline or MemberState.Unclean)
        {
            return null;
        }

        var timeout = input.Snapshot.Cluster.HeartbeatTimeout;
        if (MayLive(input, name, before))
        {
            return null;
        }

        // A driver that just began to listen has heard nobody yet.
        if (peer is not { State: PeerState.Silent or PeerState.Left } && listening < timeout * 2)
        {
            return null;
        }

        // A node without a vote may answer a new leader in Raft before it sends heartbeats there.
        var met = peer is { State: PeerState.Silent or PeerState.Left } || (input.Silence(name) is { } finding
            ? finding == SilenceFinding.Confirmed
            : input.SinceAnswer(name) is not null);
        if (before.State == MemberState.Unspecified || !met)
        {
            var grace = input.Snapshot.Cluster.PostJoinDelay;
            if (input.Leading < grace || listening < grace)
            {
                return null;
            }
        }
        if (witness)
        {
            return (MemberState.Offline, "it does not respond; a witness runs nothing");
        }

        return (MemberState.Unclean, met && before.State != MemberState.Unspecified
            ? "it does not respond on any ring"
            : "no heartbeats since the cluster formed");
    }

    /// <summary>
    /// Its heartbeat driver may have been killed, or only the way to the leader be cut: a node is not lost while its
    /// core answers or another node hears it. <see cref="Fault"/> bounds the wait for the second.
    /// </summary>
    private static bool MayLive(MembershipInput input, string name, MemberRecord before) =>
        input.SinceAnswer(name) < input.Snapshot.Cluster.HeartbeatTimeout
        || input.Silence(name) == SilenceFinding.MayLive && Fault(input, name) is null
        && before.State is MemberState.Online or MemberState.Unspecified;

    /// <summary>
    /// A node that was fenced, even without success, is not believed again until it comes back again.
    /// </summary>
    private static bool WasFenced(MembershipInput input, string name) =>
        input.Snapshot.FenceRequests.ContainsKey(name) ||
        input.Snapshot.FenceResults.TryGetValue(name, out var result) && result.Failures > 0;
}
