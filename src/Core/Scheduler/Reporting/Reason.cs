namespace Microkernel.Scheduling.Reporting;

/// <summary>Why something is so, as data; <see cref="ReasonText"/> makes the sentence.</summary>
/// <param name="Kind">What kind of reason it is.</param>
/// <param name="Resource">The other resource that it names.</param>
/// <param name="Node">The node that it names.</param>
/// <param name="Constraint">The constraint or group that it comes from.</param>
internal sealed record Reason(ReasonKind Kind, string Resource = "", string Node = "", string Constraint = "")
{
    public string Text { get; init; } = "";

    public long Number { get; init; }

    public long Other { get; init; }

    public DateTimeOffset Time { get; init; }

    /// <summary>Gets whether the promoted role is meant.</summary>
    public bool InRole { get; init; }

    public Reason? Cause { get; init; }

    public IReadOnlyList<Reason> Causes { get; init; } = [];

    /// <summary>Gets whether it is only that something else runs nowhere, which has its own reason.</summary>
    public bool IsOfLeader => Kind is ReasonKind.LeaderNowhere or ReasonKind.FirstNowhere;

    /// <summary>Gets whether it holds for each node that would do otherwise.</summary>
    public bool IsOfAllNodes => Kind is ReasonKind.MayRunOnLost or ReasonKind.MayRunOnUnmet or ReasonKind.Forming
        or ReasonKind.NoQuorum or ReasonKind.NoQuorumPolicy
        or ReasonKind.Locked or ReasonKind.TooMany or ReasonKind.StaysUnpromoted;

    public override string ToString() => ReasonText.Of(this);
}

/// <summary>The kinds of reasons; <see cref="ReasonText"/> shows what each means.</summary>
internal enum ReasonKind
{
    // Of the cluster and its nodes.
    FencingOff, ClusterInMaintenance, Forming, NoQuorum, NoQuorumPolicy, AllStopped,
    NodeIsWitness, NodeOffline, NodeToBeFenced, NodeLost, NodeNotMet, NodeJoining, NodeInMaintenance, NodeLeaving,
    NodeInStandby, HealthAttribute,
    NodeNotUnfenced, NodeMayRunAnything, MayRunOnLost, MayRunOnUnmet,

    // Of what is declared.
    Disabled, GroupDisabled, StaysUnpromoted, NotPromotable, Orphan, Unmanaged, DefinitionChanged, Reloadable,
    Location, BelowZero, Unhealthy, NotOptedIn, NotDiscovered, NoCapacity, Locked, NoPromotionScore, PromotionBelowZero,
    Reserved, MigrationFailed, StopRefused,

    // Of failures.
    Failed, Doubtful, FailureFences, FailureCausesStandby, FailureStops, FailureBlocks, HasCostANode, FailedAndPinned,
    Unfit, Threshold, LastResort, DrainedForFencing, DrainComesFirst, NoTakeover, NoGain, NotWantedElsewhere,
    NeverRan, CannotBeFenced,
    FailedHardOnNode, FailedFatally, StartFailureIsFatal, StartRetriedLater, PromotionRetriedLater, ActiveTwice,
    MigrationInterrupted,

    // Of other resources.
    UnmanagedOrBlocked, RequiredByPinned, PinnedFollower, NeedsBroken, Apart, LeaderNowhere, LeaderElsewhere,
    RetryWouldInterrupt,
    FirstNowhere, FirstNotThere, NeedEachOther,
    FirstInterrupted, ColocatedIsBanned, AnotherInstance, TooMany, NoRoom, DoesNotRunThere, OthersComeFirst, NoNode,
    NoNodeToPromote,

    // Of a placement.
    OnlyNode, Follows, Stays, WasPlaced, IsBest, NotPromoted, MovesTo, RoleMoves, ScoreIsHigher, BetterForOthers,
    MigratesElsewhere,
    MovedByOperator, RestartedByOperator, CloneHasNoPlace, NoSuchNode, WouldStop, WouldGoBack,

    // Of an action.
    AlreadyUnderWay, NotKnown, Wanted, Restarted, MovesFrom, RanOnFenced, BestToPromote, MigratesLive, Migrated,
    WaitsFor, Cycle, Held,

    // Of a part of a score.
    LocationScore, Health, Stickiness, EarlierPlace, PromotionScore, PreferenceScore, ScoreOfOther,
}
