using System.Diagnostics;
using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Node.V1;
using Microkernel.Scheduling;

namespace Microkernel.Kernel.State;

/// <summary>What can happen to a node's membership.</summary>
internal enum MemberEvent
{
    /// <summary>A machine that has never had a core in this cluster takes the node's name.</summary>
    Added,

    /// <summary>A core of the node acts.</summary>
    Joined,

    /// <summary>The node runs nothing, by its own report or because it is a witness.</summary>
    Left,

    /// <summary>The node may run anything, and is to be fenced.</summary>
    Lost,

    /// <summary>A fence device or an operator has proven the node off.</summary>
    ProvenOff,

    /// <summary>The node may have been shut down after the others, and is given time to boot.</summary>
    Awaited,

    /// <summary>All hosts were off, so what is recorded of the node may no longer be true.</summary>
    Outdated,

    /// <summary>The record comes from a backup.</summary>
    Restored,
}

/// <summary>The one transition function of a node: every stored state is made here. Pure.</summary>
/// <param name="Event">What has happened.</param>
/// <param name="Reason">For people.</param>
internal sealed record MemberTransition(MemberEvent Event, string Reason)
{
    /// <summary>The core that has joined.</summary>
    public string? Incarnation { get; init; }

    public FenceProof? Proof { get; init; }

    public bool MayBeBooting { get; init; }

    public static MemberTransition ConfirmedOff(DateTimeOffset now) =>
        new(MemberEvent.ProvenOff, "an operator confirmed that it is off")
        {
            Proof = new FenceProof { Time = now.ToTimestamp(), ConfirmedByHand = true },
        };

    /// <summary>Marks an online node that may be shut down with no quorum left to record that.</summary>
    public static MemberRecord MarkForShutdown(MemberRecord online, bool isMarked) =>
        new(online) { MayBeShutDown = isMarked };

    public MemberRecord Apply(MemberRecord? before, DateTimeOffset? now)
    {
        Invariant.Holds(Event != MemberEvent.ProvenOff || Proof is not null, "silence is no proof");
        before ??= new MemberRecord();
        var after = new MemberRecord
        {
            Since = now?.ToTimestamp(),
            Reason = Reason,
            Incarnation = Incarnation ?? before.Incarnation,
        };
        // A boot that was cut from its storage must still end before the node gets its storage back.
        var cutOff = before.Proof is { BootId.Length: > 0 } ? before.Proof : null;
        return Event switch
        {
            MemberEvent.Added => new(after) { State = MemberState.Offline, Incarnation = "", Proof = cutOff },
            MemberEvent.Joined => new(after) { State = MemberState.Online },
            MemberEvent.Left => new(after) { State = MemberState.Offline },
            MemberEvent.Lost => new(after) { State = MemberState.Unclean, MayBeBooting = MayBeBooting },
            MemberEvent.ProvenOff => new(after) { State = MemberState.Offline, Proof = Proof },
            MemberEvent.Awaited => new(after) { MayBeShutDown = true },
            MemberEvent.Outdated => new(before) { State = MemberState.Unspecified, Reason = Reason },
            MemberEvent.Restored => new(after) { Proof = cutOff },
            _ => throw new UnreachableException(),
        };
    }

    /// <summary>The write of the record that follows a node's present one.</summary>
    public RequestOp Write(ClusterSnapshot snapshot, string node, DateTimeOffset now) =>
        Tables.Members.Put(node, Apply(snapshot.Members.GetValueOrDefault(node), now));
}
