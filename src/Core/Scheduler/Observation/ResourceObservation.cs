using Microkernel.Scheduling.Plans;

namespace Microkernel.Scheduling.Observation;

/// <summary>What was seen of one resource on one node.</summary>
public sealed record ResourceObservation
{
    /// <summary>Gets the resource's name; an instance of a globally unique clone ends in ":" and its number.
    /// </summary>
    public required string Resource { get; init; }

    /// <summary>Gets what it does there.</summary>
    public required ObservedState State { get; init; }

    /// <summary>Gets the digest of the definition that it was last started with, or failed to; empty when not known.
    /// </summary>
    public string Digest { get; init; } = "";

    /// <summary>
    /// Gets the number of failures there since the last cleanup. A start with another <see cref="Digest"/> resets it.
    /// </summary>
    public int FailureCount { get; init; }

    /// <summary>Gets the last failure there; null when there is none.</summary>
    public FailureRecord? LastFailure { get; init; }

    /// <summary>
    /// Gets why it cannot run there, whenever it is tried, until somebody looks again: as its agent is not installed.
    /// Null when nothing is known to be in the way.
    /// </summary>
    public string? Unfit { get; init; }

    /// <summary>
    /// Gets whether it counts as failed only because a probe there could not find out whether it is active.
    /// </summary>
    public bool Doubtful { get; init; }

    /// <summary>Gets whether it may be promoted only because that probe named no role.</summary>
    public bool RoleUnknown { get; init; }

    /// <summary>Gets whether what failed there had the promoted role and may still have it.</summary>
    public bool MayBePromoted { get; init; }

    /// <summary>Gets whether it has failed there while promoted, and a replica has kept running.</summary>
    public bool YieldsRole { get; init; }

    /// <summary>Gets whether it has ended there while promoted. It needs no demotion, but its stop.</summary>
    public bool LostRole { get; init; }

    /// <summary>Gets the promotion score that its agent reported there; null if there is none.</summary>
    public int? PromotionScore { get; init; }

    /// <summary>Gets the utilization that its agent reported there; null if there is none.</summary>
    public ReportedUtilization? Utilization { get; init; }

    /// <summary>Gets the node that it migrated to, as far as this node knows: until it is stopped here it is a
    /// remainder of the migration; null when there is none.</summary>
    public string? MigratedTo { get; init; }

    /// <summary>
    /// Gets when it was stopped there for the node to leave in order; null when it was not, or need not wait for that
    /// node any more.
    /// </summary>
    public DateTimeOffset? LeftAt { get; init; }

    /// <summary>Gets the operation that was ordered and has not ended.</summary>
    public ActionKind? Pending { get; init; }

    /// <summary>
    /// Gets where a pending <see cref="ActionKind.MigrateTo"/> takes it; null when that is not known.
    /// </summary>
    public string? MigratingTo { get; init; }

    /// <summary>
    /// Gets whether its definition has changed only in parameters that its agent takes without a restart.
    /// </summary>
    public bool Reloadable { get; init; }

    /// <summary>
    /// Gets whether an operator wants it stopped and started again there. Once it has stopped, its stickiness still
    /// counts there.
    /// </summary>
    public bool MustRestart { get; init; }

    /// <summary>Gets the resources that it was started after, by the groups and orders of that time. On its node they
    /// are stopped or demoted only after it, whatever is declared now. It never causes a stop.</summary>
    public IReadOnlyList<string> DependsOn { get; init; } = [];

    /// <summary>
    /// Gets whether its failure blocks it where it would have the node fenced: it has cost a node already.
    /// </summary>
    public bool MayNotFence { get; init; }

    /// <summary>Gets whether its failed stop has the node fenced only if that gains something.</summary>
    public bool FencesAsLastResort { get; init; }

    /// <summary>Gets whether what failed to stop was never seen running there, so that no node is fenced.</summary>
    public bool NeverRan { get; init; }

    /// <summary>Gets what has happened since its start failed there; null if nothing has, or none failed.</summary>
    public SinceFailedStart? SinceFailedStart { get; init; }

    /// <summary>
    /// Gets whether its state is unknown, and it may have been active when it was last seen. It is probed there, or
    /// waits for that node, whatever is declared.
    /// </summary>
    public bool Claimed { get; init; }
}

/// <summary>What a resource needs of a node, as its agent reported.</summary>
/// <param name="Digest">The digest of the definition for which it was reported.</param>
/// <param name="Amounts">How much, by the names that nodes have capacities of.</param>
public sealed record ReportedUtilization(string Digest, IReadOnlyDictionary<string, int> Amounts);

/// <summary>What a resource does on a node.</summary>
public enum ObservedState
{
    /// <summary>Not known: it has to be probed, and until then it may be active.</summary>
    Unknown,

    /// <summary>Not active.</summary>
    Stopped,

    /// <summary>Active and healthy, and not promoted.</summary>
    Started,

    /// <summary>Active and promoted.</summary>
    Promoted,

    /// <summary>Failed: it may be active in part and has to be stopped.</summary>
    Failed,

    /// <summary>A stop did not succeed: it may be active, and the resource's on-fail for stop says what
    /// follows.</summary>
    StopFailed,
}
