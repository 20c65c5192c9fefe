using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Operation = Microkernel.V1.Operation;

namespace Microkernel.Kernel.Transitions;

/// <summary>Converts a node's record of a resource into the scheduler's input. Pure.</summary>
internal static class ResourceObservations
{
    /// <summary>What the scheduler is told of a resource on a node.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="at">Resource and node.</param>
    /// <param name="record">What the node recorded.</param>
    /// <param name="member">What the leader holds of the node.</param>
    /// <param name="attributes">Attributes of the node.</param>
    /// <param name="underWay">Actions that have not ended.</param>
    /// <param name="now">The time.</param>
    public static ResourceObservation Of(
        ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, MemberRecord member,
        IReadOnlyDictionary<string, string> attributes, IReadOnlyCollection<ActionKey> underWay, DateTimeOffset now)
    {
        var isCurrent = record.Incarnation == member.Incarnation;
        var unfit = ResourceOutcome.WhyUnfit(record);
        var isKnown = Claims.IsCurrent(snapshot, at, record) && !IsOfOtherDefinition()
            && !Migrations.LeaveOpen(snapshot, at, record, underWay);
        // Where only its node is in maintenance, the plan has to leave room for what was stopped there by hand.
        var isAwaited = record.Kept != KeptClaim.Unspecified && snapshot.HasOwnMaintenance(at.Node);
        var isGone = isAwaited && record.State == RecordedState.Stopped;
        var state = !isKnown ? ObservedState.Unknown : isGone ? ObservedState.Failed : StateOf(record);
        var seen = new ResourceObservation
        {
            Resource = at.Resource,
            State = state,
            Claimed = state == ObservedState.Unknown && member.State != MemberState.Offline && Claims.IsMade(record)
                && (record.Agent.Length > 0 || snapshot.DeclarationOf(at.Resource) is not null),
            Digest = record.Digest,
            Reloadable = Reloads.IsDue(snapshot, at, record),
            MustRestart = Restarts.Concerns(snapshot, at, record),
            FailureCount = unfit is null ? (int)record.Failures : 0,
            LastFailure = record is { State: RecordedState.Failed, UnmanagedFinding.Length: > 0 }
                ? new FailureRecord(
                    Operation.Monitor, record.Since.ToDateTimeOffset(), Reason: record.UnmanagedFinding)
                : unfit is null && record.LastFailure is { } failure
                    ? FailureOf(failure, ScopeOf(snapshot, at, failure))
                : null,
            Unfit = unfit ?? (ActiveState.IsPossible(record)
                ? null
                : LocalFiles.WhyUnfit(snapshot, at.Node, at.Resource) ?? DriverReports.WhyUnfit(snapshot, at)),
            DependsOn = record.DependsOn.Count == 0 ? [] : snapshot.Renamed.NamesOf(record.DependsOn),
            MayNotFence = FailedStops.MayNotFence(snapshot, at, record, now),
            FencesAsLastResort = StopLadder.Blocks(snapshot, at, record),
            NeverRan = StopLadder.Blocks(snapshot, at, record) && FailedStops.NeverRan(snapshot, at, record),
            SinceFailedStart = StartHistory.Since(snapshot, at, record),
            Doubtful = isGone || (record.State == RecordedState.Failed
                && record.LastFailure?.Operation == ResourceOutcome.Name(Order.Probe)),
            Utilization = record.Utilization.Count > 0
                ? new ReportedUtilization(record.UtilizationDigest, record.Utilization)
                : null,
            PromotionScore = NodeAttributes.PromotionScoreOf(attributes, snapshot.Renamed.InstanceNameOf(at.Resource)),
            MayBePromoted = isAwaited || KeepsLostRole(snapshot, at, record)
                ? Claims.IncludesRole(record)
                : record.Promoted,
            YieldsRole = FailedPrimaries.YieldsRole(snapshot, at, record, now),
            LostRole = record.LostRole,
            RoleUnknown = ResourceOutcome.IsRoleUnknown(record),
            MigratedTo = Migrations.Ended(record),
            MigratingTo = record.MigratedTo.Length > 0 ? record.MigratedTo : null,
            // A cleanup that its node has yet to hear of ends the waiting at once.
            LeftAt = snapshot.Cleanups.ContainsKey(at) ? null : record.LeftAt?.ToDateTimeOffset(),
            Pending = isCurrent && record.Pending != PendingOrder.Unspecified
                ? ActionKindMap.Of(record.Pending).Planned
                : PendingAt(at, record, underWay),
        };
        // The nodes hear of a cleanup one by one, and a group must not move to the one that was first.
        if (record is { State: RecordedState.Stopped, FailedStartRevision: > 0 } && snapshot.Cleanups.ContainsKey(at))
        {
            return seen with { FailureCount = 0, LastFailure = null, SinceFailedStart = null };
        }

        if (StartHistory.IsCrashLoop(snapshot, at, record) && seen.LastFailure is { } crash)
        {
            seen = seen with { FailureCount = 1, LastFailure = crash with { Operation = Operation.Start } };
        }

        return seen.LastFailure is { Operation: Operation.Start, Scope: FailureScope.Passing } start
            && StartHistory.FollowsCheck(snapshot, at, record)
                ? seen with { LastFailure = start with { Scope = FailureScope.Elsewhere } }
                : seen;

        // What could not run as it was declared may run as it is declared now, and somewhere it may run already.
        bool IsOfOtherDefinition() => unfit is not null &&
            snapshot.DeclarationOf(at.Resource) is { } declared
            && DefinitionDigest.Of(declared.Resource) != record.Digest;
    }

    /// <summary>A promotion elsewhere waits for a stop anyway. The plan must know the role if none follows.</summary>
    private static bool KeepsLostRole(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record) =>
        record.LostRole && (!snapshot.IsManagedOn(at.Resource, at.Node)
            || snapshot.Members.GetValueOrDefault(at.Node)?.State != MemberState.Online
            || snapshot.DeclarationOf(at.Resource)?.Resource.Operations
                .Any(one => one is { Operation: Operation.Monitor, OnFail: V1.OnFail.Block }) == true);

    private static ObservedState StateOf(ResourceRecord record) => record.State switch
    {
        RecordedState.Stopped => ObservedState.Stopped,
        // Until its promotion has ended it is taken for what it was.
        RecordedState.Started => record.Promoted && record.Pending != PendingOrder.Promote
            ? ObservedState.Promoted
            : ObservedState.Started,
        RecordedState.Failed => ObservedState.Failed,
        RecordedState.StopFailed => ObservedState.StopFailed,
        _ => ObservedState.Unknown,
    };

    private static ActionKind? PendingAt(
        ResourceOnNode at, ResourceRecord record, IReadOnlyCollection<ActionKey> underWay)
    {
        foreach (var kind in underWay.Count > 0 ? Pending : [])
        {
            if (underWay.Contains(new ActionKey(kind, at.Node, at.Resource)) && !HasEnded(kind, record))
            {
                return kind;
            }
        }

        return null;
    }

    /// <summary>
    /// Whether the record is already that of after an action whose end the leader has yet to take in: until then what
    /// has stopped would count as active.
    /// </summary>
    private static bool HasEnded(ActionKind kind, ResourceRecord record) => kind switch
    {
        ActionKind.Stop => record.State == RecordedState.Stopped,
        ActionKind.Demote => !record.Promoted,
        _ => false,
    };

    private static readonly ActionKind[] Pending =
    [
        ActionKind.Start, ActionKind.Stop, ActionKind.Promote, ActionKind.Demote, ActionKind.MigrateTo,
        ActionKind.MigrateFrom,
        ActionKind.Probe, ActionKind.Reload,
    ];

    private static FailureRecord FailureOf(OperationFailure failure, FailureScope scope) => new(
        failure.Operation switch
        {
            "start" => Operation.Start,
            "stop" => Operation.Stop,
            "promote" => Operation.Promote,
            "demote" => Operation.Demote,
            "migrate_to" => Operation.MigrateTo,
            "migrate_from" => Operation.MigrateFrom,
            _ => Operation.Monitor,
        },
        failure.Time.ToDateTimeOffset(),
        scope,
        failure.Reason);

    private static FailureScope ScopeOf(ClusterSnapshot snapshot, ResourceOnNode at, OperationFailure failure) =>
        (Outcome)failure.Outcome switch
        {
            // That it runs on another node shows that its definition is not wrong everywhere.
            Outcome.FailedEverywhere when failure.Operation == ResourceOutcome.Name(Order.Probe)
                && snapshot.Members.Keys.Any(node =>
                    node != at.Node && snapshot.Resources.GetValueOrDefault(at with { Node = node })
                        is { State: RecordedState.Started }) => FailureScope.Node,
            Outcome.FailedEverywhere => FailureScope.Cluster,
            Outcome.FailedHere => FailureScope.Node,
            _ when snapshot.Resources.TryGetValue(at, out var record)
                && FailedStops.IsOfUntriedDefinition(snapshot, at, record) => FailureScope.Node,
            _ => FailureScope.Passing,
        };
}
