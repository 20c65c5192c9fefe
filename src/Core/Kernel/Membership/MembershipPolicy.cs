using System.Diagnostics;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>What the leader knows when it decides which nodes are alive.</summary>
/// <param name="Snapshot">The store.</param>
/// <param name="Self">The leader's own name.</param>
/// <param name="Now">Wall clock, for records.</param>
/// <param name="Leading">How long this node has led.</param>
/// <param name="Nodes">The evidence about each declared node.</param>
internal sealed record MembershipInput(
    ClusterSnapshot Snapshot, string Self, DateTimeOffset Now, TimeSpan Leading, IReadOnlyList<NodeEvidence> Nodes);

/// <summary>A change of a node's membership state.</summary>
internal sealed record MemberChange(string Node, MemberRecord Before, MemberRecord After);

/// <summary>
/// Decides which transition follows for a node from its phase and the evidence. Pure. Silence alone never makes a node
/// offline: that takes its own report that it left, a fence device's proof, or an operator's confirmation.
/// </summary>
internal sealed class MembershipPolicy(MembershipInput input, NodeEvidence node)
{
    private static readonly MemberTransition HasLeft = new(MemberEvent.Left, "it stopped its resources and left");

    private ClusterSnapshot Snapshot => input.Snapshot;

    private bool HasRings => Snapshot.OfKind(V1.Object.SpecOneofCase.Ring).Any();

    private bool HasNewCore => node.Member.Incarnation != node.Report?.Incarnation;

    private bool IsNeverSeen => node is { Report: null, Member: { State: MemberState.Unspecified, Incarnation: "" } };

    private bool IsUnfenced => node.Member.State == MemberState.Online
        || (!UnfencingPolicy.MustReboot(Snapshot, node.Node) && !UnfencingPolicy.Missing(Snapshot, node.Node).Any());

    /// <summary>After a fence request, or a failed attempt to take its storage, only a new core may rejoin.</summary>
    private bool WasFenced => Snapshot.FenceRequests.ContainsKey(node.Node)
        || (Snapshot.FenceResults.GetValueOrDefault(node.Node)?.Failures > 0
            && UnfencingPolicy.StepsOf(Snapshot, node.Node).Any());

    /// <summary>Whether this leader has had contact with it, so that it is not a host that boots late.</summary>
    private bool WasMet => node.Peer?.State is PeerState.Silent or PeerState.Left
        // A node without a vote may answer a new leader in Raft before it sends heartbeats there.
        || (node.Inquiry is null ? node.SinceAnswer is not null : node.Inquiry == SilenceFinding.Confirmed);

    /// <summary>After a restore, a member that is missing may have the old cluster's log, and must stay off.</summary>
    private bool MayBeBooting => !WasMet && !node.IsHeard && !IsNeverSeen && !StoreHistory.IsUnmet(node.Member);

    /// <summary>That an observer hears it counts only until its core has had its time.</summary>
    private bool IsSilent => (CoreFault() is null ? node : node with { Inquiry = null }).IsSilent;

    /// <summary>Changes that follow from the input; none when all is as recorded.</summary>
    public static IReadOnlyList<MemberChange> Evaluate(MembershipInput input)
    {
        List<MemberChange> changes =
        [
            .. from node in input.Nodes
               let after = new MembershipPolicy(input, node).Next()?.Apply(node.Member, input.Now) ?? node.Member
               where after.State != node.Member.State || after.Incarnation != node.Member.Incarnation
               select new MemberChange(node.Node, node.Member, after),
        ];
        ShutdownGracePeriod.Mark(input, changes);
        return changes;
    }

    /// <summary>Whether a node that is being fenced would be admitted again if that were ended.</summary>
    public static bool WouldAdmit(MembershipInput input, NodeEvidence node) =>
        new MembershipPolicy(input, node with { IsBeingFenced = false }).Arrival()?.Event == MemberEvent.Joined;

    private MemberTransition? Next() => node.Node == input.Self ? OfLeader() : node.Phase switch
    {
        NodePhase.Unknown or NodePhase.Booting => Declaration() ?? Request() ?? Absence() ?? Arrival(),
        NodePhase.Online => Request() ?? Departure() ?? CoreFault() ?? MissingCore() ?? Silence() ?? Arrival(),
        NodePhase.Suspect => Departure() ?? CoreFault() ?? MissingCore(),
        NodePhase.Unclean or NodePhase.Held or NodePhase.Fenced => Arrival(),
        NodePhase.Left => Request() ?? Arrival(),
        NodePhase.Fencing => null,
        _ => throw new UnreachableException(),
    };

    private MemberTransition? OfLeader() =>
        node.Report is { Left: true } ? HasLeft : node.Report is not null && IsUnfenced ? Joined("it leads") : null;

    /// <summary>
    /// A host that is declared together with its services may run them under another cluster manager. One that is
    /// declared after this cluster has begun to start them is yet to be installed.
    /// </summary>
    private bool IsDeclaredLate => node.Spec is { Id: 0 } && !Snapshot.Cluster.Maintenance
        && ActiveState.Anywhere(Snapshot).Any(pair => pair.Value is { StartSequence: > 0, Found: false });

    private MemberTransition? Declaration() => IsNeverSeen && (node.Spec is { Addresses.Count: > 0 } || IsDeclaredLate)
        ? new(MemberEvent.Added, "its host has yet to boot and join")
        : null;

    private MemberTransition? Request() =>
        Snapshot.FenceRequests.TryGetValue(node.Node, out var request) ? new(MemberEvent.Lost, request.Reason) : null;

    private MemberTransition? Departure() => node.Report is { Left: true } && !HasNewCore ? HasLeft : null;

    /// <summary>Its core has not worked for too long, whatever the rings say.</summary>
    private MemberTransition? CoreFault()
    {
        var timeout = Snapshot.Cluster.CoreTimeout;
        if (node.Core is not { } core || !core.HasFailed(timeout))
        {
            return null;
        }

        // A leader that reaches nobody first tries to hand over.
        var reachesNobody = LeaderFitness.ReachesNobody(
            Snapshot, input.Self, name => input.Nodes.FirstOrDefault(other => other.Node == name)?.Core, TimeSpan.Zero);
        return reachesNobody && !core.HasFailed(2 * timeout)
            ? null
            : Lost($"its core {core.Fault}, for {core.For.TotalSeconds:F0} s now");
    }

    private MemberTransition? MissingCore() => !node.IsWitness && node.CoreDetached >= Snapshot.Cluster.CoreTimeout
        ? Lost($"its heartbeats come but its core has been missing for {node.CoreDetached.Value.TotalSeconds:F0} s")
        : null;

    private MemberTransition? Silence() =>
        !node.IsSilent || (node.CoreDetached is not null && !node.IsWitness) ? null
        : node.IsHeard ? Lost("its heartbeats arrive, but ours reach it on no ring, and its core does not answer")
        : WasMet ? Lost("it does not respond on any ring")
        : NoHeartbeats();

    /// <summary>A node that is not met has not come in time.</summary>
    private MemberTransition? Absence()
    {
        var fault = CoreFault();
        if (fault is not null && StoreHistory.IsUnmet(node.Member))
        {
            return fault;
        }

        if (node.Listening is null)
        {
            return HasRings && input.Leading >= Snapshot.Cluster.PostJoinDelay ? fault : null;
        }

        return IsSilent && !node.IsHeard ? NoHeartbeats() : null;
    }

    private MemberTransition? NoHeartbeats() =>
        input.Leading >= Snapshot.Cluster.PostJoinDelay && node.Listening >= Snapshot.Cluster.PostJoinDelay
            ? Lost("no heartbeats since the cluster formed")
            : null;

    private MemberTransition? Arrival()
    {
        if (node.Report is not { Left: false } report)
        {
            return null;
        }

        if (node.Listening is null)
        {
            return ArrivalWithoutHeartbeats();
        }

        var isOfAnotherCore = node.Peer is { CoreEpoch: not 0 } peer && peer.CoreEpoch != report.CoreEpoch;
        if (!node.IsHeard || IsSilent || isOfAnotherCore || !IsUnfenced)
        {
            return null;
        }

        // Heartbeats alone do not bring back a node that may have been lost for its core.
        var hasWorkingCore = node is { Core.Fault: null, CoreDetached: null };
        return node.Phase switch
        {
            NodePhase.Online when node is { CoreDetached: not null, IsWitness: false } => null,
            NodePhase.Fenced when !HasNewCore =>
                new(MemberEvent.Lost, "its heartbeats arrive though it was recorded as off: fencing did not hold"),
            NodePhase.Unclean or NodePhase.Held =>
                HasNewCore || (hasWorkingCore && !WasFenced) ? Joined("its heartbeats arrive again") : null,
            NodePhase.Left when node.IsWitness && !HasNewCore && !hasWorkingCore => null,
            _ => Joined("its heartbeats arrive and its core reported"),
        };
    }

    /// <summary>No heartbeat driver listens: all that is known is whether cores answer.</summary>
    private MemberTransition? ArrivalWithoutHeartbeats()
    {
        var state = node.Member.State;
        var isNew = state == MemberState.Unspecified || (state != MemberState.Unclean && HasNewCore && IsUnfenced);
        if (isNew && !HasRings)
        {
            return Joined("it reported; no ring is declared, so its loss would be seen late");
        }

        // The driver may be about to listen.
        var hasWaited = input.Leading >= Snapshot.Cluster.PostJoinDelay;
        var isBelieved = HasNewCore || (node.Member.Proof is null && !WasFenced);
        return hasWaited && isBelieved && IsUnfenced && node.Core is { Fault: null }
            ? Joined("its core answers")
            : null;
    }

    private MemberTransition Joined(string reason) =>
        new(MemberEvent.Joined, reason) { Incarnation = node.Report!.Incarnation };

    /// <summary>
    /// Without startup fencing, a node whose core has never reported is waited for. So is one that only a backup calls
    /// a witness, which may have become a host since, and cannot be fenced, until an operator gives it up.
    /// </summary>
    private MemberTransition? Lost(string reason) =>
        node.IsWitness && StoreHistory.IsUnmet(node.Member) && !Snapshot.Removals.ContainsKey(node.Node) ? null
        : node.IsWitness ? new(MemberEvent.Left, $"{reason}; a witness runs nothing")
        : IsNeverSeen && !Snapshot.Cluster.StartupFencing ? null
        : ShutdownGracePeriod.WaitFor(input, node) is { } wait ? new(MemberEvent.Awaited, wait)
        : new(MemberEvent.Lost, reason) { MayBeBooting = MayBeBooting };
}
