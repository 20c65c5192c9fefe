using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>
/// Applies the effects of failures: on the node, on the copy that has failed, and on where the resource may run later.
/// </summary>
internal static class Failures
{
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(15);

    /// <summary>The delay before a retry doubles this many times, up to 16 minutes.</summary>
    private const int Doublings = 6;

    /// <summary>A retry in place interrupts nothing, so its delay grows only to a minute.</summary>
    private const int DoublingsInPlace = 2;

    /// <summary>After this many failures, a guest whose host is going down is stopped and started instead.</summary>
    private const int MigrationsMax = 3;

    /// <summary>Marks a node for fencing or standby where the on-fail policy of a failure demands it.</summary>
    public static void ApplyToNodes(ClusterState state, Instance instance)
    {
        foreach (var index in instance.RecordedOn)
        {
            var node = state.Nodes[index];
            var seen = instance.On(index);
            // The records of a joining node may date from an earlier boot.
            if (node.Seen.Condition != NodeCondition.Online || !instance.Declared.Managed)
            {
                continue;
            }

            var mayFence =
                Response(state, instance, seen) == OnFail.Fence && AgainstFencing(state, instance, node) is null;
            if (mayFence && seen.FencesAsLastResort)
            {
                state.FailedStops.Add((instance, index));
            }
            else if (mayFence)
            {
                node.Fencing ??= new Reason(ReasonKind.FailureFences, instance.Name)
                {
                    Text = ReasonText.Of(OperationOf(seen)),
                };
            }
            else if (Counted(state, instance, seen) is not null
                && instance.Declared.OnFail(OperationOf(seen), seen.MayBePromoted) == OnFail.Standby)
            {
                node.StandbyReason ??= new Reason(ReasonKind.FailureCausesStandby, instance.Name, node.Name);
            }
        }
    }

    /// <summary>
    /// Returns what is to be done with a copy now; unspecified where it has not failed, or is being recovered.
    /// </summary>
    public static OnFail Response(ClusterState state, Instance instance, ResourceObservation seen) => seen switch
    {
        { State: not (ObservedState.Failed or ObservedState.StopFailed) }
            or { Pending: ActionKind.Start or ActionKind.MigrateFrom }
            => OnFail.Unspecified,
        { Pending: ActionKind.Stop } or { Doubtful: true } => OnFail.Restart,
        { State: ObservedState.StopFailed } when IsExpired(state, instance, seen) => OnFail.Restart,
        { State: ObservedState.StopFailed } => PolicyOfFailedStop(instance),
        // An ignored failure stays ignored after it expires: the monitor may report the same for days.
        { LastFailure: { Operation: Operation.Monitor } last }
            when PolicyOf(instance, seen, last) == OnFail.Ignore && !InstanceReader.IsChanged(instance, seen)
            => OnFail.Ignore,
        _ => Counted(state, instance, seen) is { } failure ? PolicyOf(instance, seen, failure) : OnFail.Restart,
    };

    /// <summary>Returns why a failure does not have its node fenced; null where it does.</summary>
    public static Reason? AgainstFencing(ClusterState state, Instance instance, Node node) =>
        ClusterStateReader.AgainstFencing(state, node) ?? instance.On(node.Index) switch
        {
            _ when !instance.Declared.Managed => new Reason(ReasonKind.Unmanaged),
            { MayNotFence: false, NeverRan: true } => new Reason(ReasonKind.NeverRan),
            { MayNotFence: false } => null,
            { LastFailure.Scope: not FailureScope.Passing } => new Reason(ReasonKind.StopRefused),
            _ => new Reason(ReasonKind.HasCostANode, instance.Name),
        };

    /// <summary>Returns why a failure whose answer is a fencing blocks its resource instead.</summary>
    public static Reason WhyBlocked(ClusterState state, Instance instance, Node node) =>
        AgainstFencing(state, instance, node) ?? node.Reprieve
        ?? new Reason(instance.StopReason is null ? ReasonKind.NoGain : ReasonKind.NotWantedElsewhere);

    public static Operation OperationOf(ResourceObservation seen) => seen.State == ObservedState.StopFailed
        ? Operation.Stop : seen.LastFailure?.Operation ?? Operation.Monitor;

    /// <summary>Records the bans that the failures on a node cause until they expire or are cleaned up.</summary>
    public static void RecordBans(ClusterState state, Instance instance, Node node)
    {
        var seen = instance.On(node.Index);
        if (seen.Unfit is { } unfit)
        {
            Ban(new Reason(ReasonKind.Unfit) { Text = unfit });
        }

        if (seen.SinceFailedStart == SinceFailedStart.Rebooted && !InstanceReader.IsChanged(instance, seen))
        {
            instance.FailedToStartOn |= NodeSet.Of(node.Index);
        }

        if ((seen.FailureCount == 0 && seen.LastFailure is null) || !Counts(state, instance, seen))
        {
            return;
        }

        var policy = seen.LastFailure is { } last ? PolicyOf(instance, seen, last) : OnFail.Restart;
        if (policy == OnFail.Ignore)
        {
            return;
        }

        instance.HasFailures = true;
        var threshold = instance.Declared.Spec.MigrationThreshold;
        if (threshold > 0 && seen.FailureCount >= threshold)
        {
            Ban(new Reason(ReasonKind.Threshold) { Number = seen.FailureCount, Other = threshold });
        }

        if (seen.LastFailure is not { } failure)
        {
            return;
        }

        if (failure.Scope == FailureScope.Node)
        {
            Ban(new Reason(ReasonKind.FailedHardOnNode));
        }

        if (failure.Scope == FailureScope.Cluster)
        {
            instance.StopReason ??= node.Because(ReasonKind.FailedFatally);
        }
        else if (policy == OnFail.Stop)
        {
            instance.StopReason ??= node.Because(ReasonKind.FailureStops);
        }

        if (failure.Scope == FailureScope.Elsewhere)
        {
            AwaitRetryInPlace(state, instance, node, RetryTime(seen, failure, DoublingsInPlace));
            return;
        }

        if (failure.Operation == Operation.Start && seen.SinceFailedStart != SinceFailedStart.RanHere
            && seen.State is not (ObservedState.Started or ObservedState.Promoted))
        {
            instance.FailedToStartOn |= NodeSet.Of(node.Index);
        }

        if (failure.Operation == Operation.Promote)
        {
            instance.FailedToPromoteOn |= NodeSet.Of(node.Index);
        }

        var retry = RetryTime(seen, failure, Doublings);
        switch (failure.Operation)
        {
            case Operation.Start when seen is
            {
                FailureCount: > 0, State: not (ObservedState.Started or ObservedState.Promoted),
                Pending: not ActionKind.Start
            }:
                if (state.Cluster.StartFailureIsFatal)
                {
                    Ban(new Reason(ReasonKind.StartFailureIsFatal));
                }
                else if (state.IsAhead(retry))
                {
                    Ban(new Reason(ReasonKind.StartRetriedLater) { Time = retry });
                }

                break;
            case Operation.Promote when seen.State != ObservedState.Promoted && state.IsAhead(retry):
                instance.RoleBans = instance.RoleBans.With(
                    node.Index, new Reason(ReasonKind.PromotionRetriedLater) { Time = retry });
                break;
            // A host that is going down cannot wait for the pause, and the alternative is a restart.
            case Operation.MigrateTo when seen is { State: ObservedState.Started, FailureCount: < MigrationsMax }
                && node.Seen.Leaving && !RestartsUnmigrated(instance):
                break;
            case Operation.MigrateTo when seen.State == ObservedState.Started && !node.Seen.Leaving
                && HasCompanions(instance):
            case Operation.MigrateTo or Operation.MigrateFrom when state.IsAhead(retry):
                instance.MayMigrate = false;
                break;
        }

        void Ban(Reason reason) => instance.Bans = instance.Bans.With(node.Index, reason);
    }

    /// <summary>
    /// Leaves a guest running whose live migration has just failed, unless it must stop anyway, its host is going
    /// down, or a restart is declared as the answer.
    /// </summary>
    public static void KeepUnmigrated(ClusterState state, Instance instance)
    {
        if (instance is not { MayMigrate: false, StopReason: null, Declared: { Spec.AllowMigrate: true, Clone: null } }
            || instance.Active.Count != 1 || instance.Steady - instance.Outdated != instance.Active)
        {
            return;
        }

        var node = state.Nodes[instance.Active.First];
        var goesDown = node.Seen.Leaving || node.StandbyReason?.Kind == ReasonKind.DrainedForFencing;
        var mayRestart = goesDown || RestartsUnmigrated(instance);
        if (!mayRestart && instance.On(node.Index).LastFailure is { Operation: Operation.MigrateTo })
        {
            instance.Frozen = instance.Frozen.With(node.Index, node.Because(ReasonKind.MigrationFailed));
        }
    }

    private static DateTimeOffset RetryTime(ResourceObservation seen, FailureRecord failure, int doublingsMax) =>
        failure.Time + (FirstRetry * (1 << Math.Clamp(seen.FailureCount - 1, 0, doublingsMax)));

    /// <summary>It runs nowhere meanwhile, because a ban would move it and all that it is with.</summary>
    private static void AwaitRetryInPlace(ClusterState state, Instance instance, Node node, DateTimeOffset retry)
    {
        var isDown = instance.On(node.Index) is
        {
            State: not (ObservedState.Started or ObservedState.Promoted), Pending: not ActionKind.Start
        };
        if (!isDown || !state.Usable.Has(node.Index))
        {
            return;
        }

        instance.StickyOn |= NodeSet.Of(node.Index);
        if (state.IsAhead(retry))
        {
            instance.StopReason ??= node.Because(ReasonKind.StartRetriedLater) with { Time = retry };
        }
    }

    private static bool RestartsUnmigrated(Instance instance) => instance.Declared.Spec.Operations.Any(
        operation => operation is { Operation: Operation.MigrateTo, OnFail: not OnFail.Unspecified });

    /// <summary>Whether each attempt to migrate it would stop another resource that has to move with it.</summary>
    private static bool HasCompanions(Instance instance) => instance.Declared.Followers.Any(link =>
        link is { IsTogether: true, Follower: { Disabled: null, Spec.AllowMigrate: false } });

    /// <summary>A failed stop cannot be ignored, and a demotion does not repair it.</summary>
    private static OnFail PolicyOfFailedStop(Instance instance)
    {
        var policy = instance.Declared.OnFail(Operation.Stop, promoted: false);
        return policy is OnFail.Ignore or OnFail.Demote ? OnFail.Block : policy;
    }

    private static OnFail PolicyOf(Instance instance, ResourceObservation seen, FailureRecord failure) =>
        instance.Declared.OnFail(failure.Operation, seen.MayBePromoted);

    private static FailureRecord? Counted(ClusterState state, Instance instance, ResourceObservation seen) =>
        seen.LastFailure is { } failure && Counts(state, instance, seen) ? failure : null;

    /// <summary>Failures belong to a definition, so a changed definition starts without any.</summary>
    private static bool Counts(ClusterState state, Instance instance, ResourceObservation seen) =>
        !InstanceReader.IsChanged(instance, seen) && !IsExpired(state, instance, seen);

    private static bool IsExpired(ClusterState state, Instance instance, ResourceObservation seen) =>
        seen.LastFailure?.Time + instance.Declared.Spec.EffectiveFailureTimeout() is { } expiry
        && !state.IsAhead(expiry);
}
