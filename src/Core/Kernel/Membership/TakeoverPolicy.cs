using Microkernel.Consensus;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>What a node knows when it decides whether to take over.</summary>
/// <param name="Status">What consensus says.</param>
/// <param name="Self">This node.</param>
/// <param name="Evidence">About the other of the two.</param>
/// <param name="Apart">How long the two cores have not worked together; zero while they do.</param>
internal sealed record TakeoverInput(RaftStatus Status, string Self, NodeEvidence Evidence, TimeSpan Apart)
{
    public ClusterSnapshot Snapshot => Evidence.Snapshot;

    public string Other => Evidence.Node;

    /// <summary>Whether the other may have begun to count its turns before this node could.</summary>
    public bool BeginsLate { get; init; }

    /// <summary>Earlier states of the store, at one of which the other may still be.</summary>
    public IReadOnlyList<ClusterSnapshot> UnsharedChanges { get; init; } = [];

    /// <summary>Whether it was lately frozen or apart for long enough that the other may have fenced it.</summary>
    public bool MayBeHit { get; init; }

    /// <summary>Whether it was leaving, and an operator has asked it to stay since the quorum was lost.</summary>
    public bool HasWithdrawnLeave { get; init; }

    /// <summary>Where this node stands with the arbiter.</summary>
    public TwoNodeState Standing { get; init; }

    /// <summary>Why it did not get the arbiter's lease; empty where it has not been refused.</summary>
    public string LeaseRefusal { get; init; } = "";

    /// <summary>Whether it holds the lease, and the other knows that it needs it.</summary>
    public bool MayOutlastWatchdog => Standing == TwoNodeState.HoldsLease && Snapshot.Arbiter.Use == ArbiterUse.InUse;
}

/// <summary>
/// Decides whether one of two voters may fence the other in order to continue alone, by the rules that a leader
/// follows. Pure. It is the only case in which a node fences without being a leader that a quorum elected.
/// </summary>
internal static class TakeoverPolicy
{
    /// <summary>
    /// The other of two members without which this one has no quorum: a voter, or for a sole voter the member that it
    /// waits for. Null where more vote, or nobody is needed.
    /// </summary>
    public static ulong? Other(RaftStatus status)
    {
        var voters = status.Voters.Union(status.OutgoingVoters).Where(id => id != status.Id).ToList();
        return voters.Count == 1 ? voters[0]
            : voters.Count == 0 && status.IsWaitingForOthers ? status.EligibleLearners.First()
            : null;
    }

    /// <summary>
    /// Whether this member has all that the two committed, so that nothing is lost if it continues alone.
    /// </summary>
    public static bool HasAll(RaftStatus status) => status.MayTakeOver && IsInEveryMajority(status);

    /// <summary>Says why this node cannot take over even when an operator asks for it; null when it can.</summary>
    public static string? Obstacle(TakeoverInput input)
    {
        var status = input.Status;
        if (status.IsWaitingForOthers)
        {
            return $"it was off, and {input.Other} may have been recovered meanwhile";
        }

        if (!status.MayTakeOver && !input.MayOutlastWatchdog)
        {
            return LeaseRefusal(input)
                ?? $"it has not met {input.Other} since it started, which may have continued alone";
        }

        if (!IsInEveryMajority(status))
        {
            return $"it has no vote, and {input.Other} may have continued alone";
        }

        if (status.IsDiskStalled)
        {
            return "its own disk does not answer";
        }

        return status.Members.FirstOrDefault(member => member.IsWitness
            && status.Voters.Contains(member.Id)) is { } witness
            ? $"{witness.Name} is a witness, which neither fences nor is fenced"
            : null;
    }

    /// <summary>
    /// Says why this node does not take over by itself, though the other may be lost; null when it does.
    /// </summary>
    public static string? Objection(TakeoverInput input) => Obstacle(input) ?? Restraint(input) ??
        (input.Status.MayTakeOver && GracefulLeave.IsWantedOf(input.Snapshot, input.Self) && !input.HasWithdrawnLeave
            ? "it is being shut down itself"
            : !input.Status.MayTakeOver && input.Snapshot.Cluster.WaitForAll
                ? "after a start it waits for all nodes (waitForAll)"
            : input.Standing == TwoNodeState.NeedsLease ? LeaseRefusal(input) ?? "it asks the arbiter for its lease"
            : CouldStartNothing(input) ? "it is in maintenance itself"
            : null);

    /// <summary>Says what an operator has done so that no node continues alone by itself; null where nothing.</summary>
    public static string? Restraint(TakeoverInput input) =>
        !input.Snapshot.Cluster.FencingEnabled ? "fencing is switched off"
            : FencingHold.HoldsFencing(input.Snapshot, input.Other) && MayWait(input)
                ? "maintenance holds the fencing back"
            : null;

    /// <summary>Whether the other is silent during a maintenance, and this node could continue if it is off.</summary>
    public static bool MayAcceptOff(TakeoverInput input) =>
        input is { Standing: TwoNodeState.Unarbitrated, Status.HasQuorum: false, Evidence.IsHeard: false }
        && (FencingHold.DelaysOthers(input.Snapshot, input.Other)
            || (CouldStartNothing(input) && Restraint(input) is null))
        && Obstacle(input) is null && Loss(input) is not null;

    /// <summary>Says why the other is lost; null while it is not.</summary>
    public static string? Loss(TakeoverInput input)
    {
        var cluster = input.Snapshot.Cluster;
        var peer = input.Evidence.Peer;
        // A node that does not hear this one begins its turn, so this one must too.
        var isRacing = peer is { State: PeerState.Heard, Deaf: true, CoreAttached: true }
            && input.Standing == TwoNodeState.Unarbitrated;
        if (!input.Status.HasQuorum && input.Evidence is { IsSilent: true, IsSuspect: false }
            && (isRacing || peer?.State is not (PeerState.Heard or PeerState.Left)))
        {
            return "it is lost, and with it the quorum of two";
        }

        return input.Apart >= cluster.CoreTimeout
            ? $"its core has not worked with this one for {input.Apart.TotalSeconds:F0} s"
            : null;
    }

    /// <summary>
    /// When this node may send its request. What it finds only chooses among its own turns, unless that shows that the
    /// other cannot act.
    /// </summary>
    public static Turn NextTurn(TakeoverInput input, Look look)
    {
        var snapshot = input.Snapshot;
        var self = input.Self;
        var other = input.Other;
        if (!MayFenceBack(input))
        {
            var waited = Waits.Longest(look.Elapsed - look.Missed, TimeSpan.Zero);
            var delay = Waits.Longest(FenceRace.Declared(snapshot, self, other) - waited, TimeSpan.Zero);
            return new(delay, UntilAgentsEnd: null);
        }

        var mayBeHit = input.MayBeHit || IsAimedAt(snapshot, self);
        var evidence = input.Evidence.IsHeard || mayBeHit ? RivalSign.None : look.Sign;
        if (evidence == RivalSign.Frozen)
        {
            return new(TimeSpan.Zero, UntilAgentsEnd: null);
        }

        var turns = FenceTurns.Of(snapshot, self, other);
        var mayDisagree = input.UnsharedChanges.Any(earlier => FenceTurns.Of(earlier, self, other) != turns);
        var earliest = mayBeHit || mayDisagree || input.BeginsLate ? turns.OthersEnd
            : (evidence, look.Reach) is (RivalSign.Gone, DeviceReach.Steady) ? turns.First
            : turns.Usual;
        TimeSpan? outageEnd = look.Reach == DeviceReach.Regained ? look.Missed : null;
        return turns.Next(look.Missed + earliest, look.Elapsed, outageEnd);
    }

    /// <summary>A service in maintenance is no reason to stop the others for want of a quorum.</summary>
    private static bool MayWait(TakeoverInput input) => input.Snapshot.IsInMaintenance(input.Other)
        || input.Standing != TwoNodeState.Unarbitrated
        || QuorumLossPolicy.TimeoutOf(input.Snapshot, input.Self, input.Standing) == TimeSpan.MaxValue;

    /// <summary>The other does not fence a node in maintenance, which would thus win every cut.</summary>
    private static bool CouldStartNothing(TakeoverInput input) =>
        input.Standing == TwoNodeState.Unarbitrated && input.Snapshot.HasOwnMaintenance(input.Self);

    private static bool IsAimedAt(ClusterSnapshot snapshot, string node) => snapshot.FenceRequests.ContainsKey(node)
        || snapshot.InFlightFencings.ContainsKey(node)
        || snapshot.Reports.Values.Any(report => report.MayLosePower.Contains(node));

    private static bool MayFenceBack(TakeoverInput input) => input.Standing != TwoNodeState.HoldsLease
        && input.Evidence.Peer is not ({ State: PeerState.Left } or { State: PeerState.Heard, CoreAttached: false });

    private static bool IsInEveryMajority(RaftStatus status) =>
        status.Voters.Contains(status.Id)
        && (status.OutgoingVoters.Count == 0 || status.OutgoingVoters.Contains(status.Id));

    private static string? LeaseRefusal(TakeoverInput input) =>
        input is { Standing: TwoNodeState.NeedsLease, LeaseRefusal.Length: > 0 } ? input.LeaseRefusal : null;
}
