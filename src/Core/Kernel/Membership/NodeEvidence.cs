using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>Where a node stands. The store has four states; the evidence and the declarations divide them.</summary>
internal enum NodePhase
{
    /// <summary>No leader has met it since the cluster formed.</summary>
    Unknown,

    /// <summary>The same, after a shutdown of the cluster: it has minutes to boot.</summary>
    Booting,

    Online,

    /// <summary>Online and silent, within its grace period.</summary>
    Suspect,

    /// <summary>Lost, and to be fenced.</summary>
    Unclean,

    /// <summary>Lost, but maintenance holds its fencing back.</summary>
    Held,

    /// <summary>A fence action may hit it, from a leader or from the other one of two nodes.</summary>
    Fencing,

    /// <summary>Proven off.</summary>
    Fenced,

    /// <summary>It runs nothing, but may have power.</summary>
    Left,
}

/// <summary>All that this core knows at one moment about whether a node is alive. Immutable.</summary>
internal sealed record NodeEvidence(ClusterSnapshot Snapshot, string Node)
{
    private static readonly MemberRecord NeverSeen = new();

    /// <summary>How long this node's heartbeat driver has listened; null when it does not.</summary>
    public TimeSpan? Listening { get; init; }

    /// <summary>What the rings say of the node; null when nothing.</summary>
    public PeerChange? Peer { get; init; }

    /// <summary>Whether what they last heard may be from before the node was proven off.</summary>
    public bool HasStaleHeartbeat { get; init; }

    /// <summary>How long its heartbeats have come without its core; null when its core is there.</summary>
    public TimeSpan? CoreDetached { get; init; }

    /// <summary>How long ago its core last answered this one as leader; null when it never has.</summary>
    public TimeSpan? SinceAnswer { get; init; }

    /// <summary>What this leader's checks say of its core; null when nothing.</summary>
    public CoreCondition? Core { get; init; }

    /// <summary>What came of asking other nodes about it; null where nobody is asked.</summary>
    public SilenceFinding? Inquiry { get; init; }

    /// <summary>How much of its grace period has passed.</summary>
    public TimeSpan SuspectFor { get; init; }

    /// <summary>Whether its fence devices say that it is off. That ends the wait, but is no proof.</summary>
    public bool IsSeenOff { get; init; }

    public bool IsBeingFenced { get; init; }

    public bool CanVote { get; init; } = true;

    public MemberRecord Member => Snapshot.Members.GetValueOrDefault(Node) ?? NeverSeen;

    public NodeReport? Report => Snapshot.Reports.GetValueOrDefault(Node);

    public NodeSpec? Spec => Snapshot.Find(V1.Object.SpecOneofCase.Node, Node)?.Node;

    public bool IsWitness => Spec?.Role == NodeRole.Witness;

    public bool IsHeard => Peer?.State == PeerState.Heard && !(Member.Proof is not null && HasStaleHeartbeat);

    /// <summary>
    /// Whether the rings miss it, or it misses them, and nothing else speaks for it. Its heartbeat driver may have been
    /// killed, or only the way to here be cut, so an answer of its core or of an observer counts too.
    /// </summary>
    public bool IsSilent => IsMissedOnTheRings && !MayLive;

    /// <summary>Whether its silence would be waited for. A witness loses nothing by being given up.</summary>
    public bool HasGracePeriod => Member.State == MemberState.Online && Snapshot.Cluster.GracePeriod > TimeSpan.Zero
        && !IsWitness && !Snapshot.FenceRequests.ContainsKey(Node);

    public bool IsSuspect => IsSilent && HasGracePeriod && !IsSeenOff && SuspectFor < Snapshot.Cluster.GracePeriod;

    public NodePhase Phase => IsBeingFenced ? NodePhase.Fencing : Member.State switch
    {
        MemberState.Online => IsSuspect ? NodePhase.Suspect : NodePhase.Online,
        MemberState.Unclean => FencingHold.HoldsFencing(Snapshot, Node) ? NodePhase.Held : NodePhase.Unclean,
        MemberState.Offline => Member.Proof is null ? NodePhase.Left : NodePhase.Fenced,
        _ => Member.MayBeShutDown ? NodePhase.Booting : NodePhase.Unknown,
    };

    /// <summary>A driver that has just begun to listen has heard nobody yet.</summary>
    public bool IsMissedOnTheRings => Listening is not null && (IsHeard
        ? Peer!.Deaf
        : Peer?.State is PeerState.Silent or PeerState.Left || Listening >= 2 * Snapshot.Cluster.HeartbeatTimeout);

    private bool MayLive => SinceAnswer < Snapshot.Cluster.HeartbeatTimeout
        || (Inquiry == SilenceFinding.MayLive && Member.State is MemberState.Online or MemberState.Unspecified);
}
