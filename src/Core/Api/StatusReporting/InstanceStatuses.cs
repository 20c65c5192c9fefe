using Microkernel.Api.Applications;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Builds the status of each instance of a resource.</summary>
internal static class InstanceStatuses
{
    /// <summary>
    /// What nodes recorded of all that is more than stopped or is acted on, by the name of the resource, sorted by node
    /// and instance.
    /// </summary>
    public static ILookup<string, (ResourceOnNode At, ResourceRecord Record)> ByResource(
        ClusterSnapshot snapshot, IEnumerable<ResourceOnNode> actedOn) =>
        snapshot.Resources.Notable.Select(pair => pair.Key).Union(actedOn.Where(snapshot.Resources.ContainsKey))
            .OrderBy(at => at.Node, NameOrder.Instance).ThenBy(at => at.Resource, NameOrder.Instance)
            .ToLookup(at => InstanceNames.ResourceOf(at.Resource), at => (at, snapshot.Resources[at]));

    /// <summary>The instances that are active, may be, or are acted on.</summary>
    public static IEnumerable<InstanceStatus> Of(
        MonitoringGaps monitoring, IEnumerable<(ResourceOnNode At, ResourceRecord Record)> records,
        IReadOnlyDictionary<ResourceOnNode, (ActionKind Kind, string Reason)> underWay)
    {
        var snapshot = monitoring.Snapshot;
        foreach (var (at, record) in records)
        {
            if (StaleRecordFilter.IsOfEarlierBoot(snapshot, at.Node, record))
            {
                continue;
            }

            var member = snapshot.Members.GetValueOrDefault(at.Node)?.State;
            if (StateOf(at, record, member, underWay) is not { } state)
            {
                continue;
            }

            var status = new InstanceStatus
            {
                Name = at.Resource,
                Node = at.Node,
                State = state,
                Promoted = record.Promoted && record.State == RecordedState.Started && state != RunState.Promoting,
                MigratingTo = record.MigratedTo,
                NotWatchedSince = monitoring.GapSince(at.Node, record.Agent) ?? record.NotWatchedSince,
                Unconfirmed = state == RunState.Started
                    ? record.State == RecordedState.Unspecified || !Claims.IsCurrent(snapshot, at, record)
                    : HasInconclusiveProbe(record),
            };
            if (NodeAttributes.PromotionScoreAt(snapshot, at) is { } score)
            {
                status.PromotionScore = score;
            }

            var isKnown = state != RunState.Unclean && status.NotWatchedSince is null;
            status.Detail = isKnown ? NodeAttributes.DetailAt(snapshot, at) : "";
            status.Progress = NodeAttributes.ProgressAt(snapshot, at);
            status.Check = state == RunState.Started ? CheckRuns.StatusOf(snapshot, at, record) : null;
            new ChangedFiles(snapshot, at, record).AddTo(status);
            yield return status;
        }
    }

    /// <summary>The action that a node has recorded as begun and can still finish; null where there is none.</summary>
    public static ActionKind? RecordedAction(ResourceRecord record, MemberState? member) =>
        member == MemberState.Online
        && record is { Unfinished: { } unfinished, State: not (RecordedState.Failed or RecordedState.StopFailed) }
            ? ActionKindMap.Of(unfinished.Order).Planned
            : null;

    private static bool HasInconclusiveProbe(ResourceRecord record) => record.Unconfirmed
        || (record is { State: RecordedState.Failed, LastFailure: { } failure }
            && failure.Operation == ResourceOutcome.Name(Order.Probe)
            && (Driver.V1.Outcome)failure.Outcome == Driver.V1.Outcome.TimedOut);

    /// <summary>The state of an instance; null where there is none.</summary>
    private static RunState? StateOf(
        ResourceOnNode at, ResourceRecord record, MemberState? member,
        IReadOnlyDictionary<ResourceOnNode, (ActionKind Kind, string Reason)> underWay)
    {
        if (member is MemberState.Offline)
        {
            return null;
        }

        var isLost = member is MemberState.Unclean or MemberState.Unspecified;
        // Only the leader knows of an action before its node has recorded it; each node knows of it from then on.
        var action = underWay.TryGetValue(at, out var running) ? running.Kind : RecordedAction(record, member);
        if (action is not (null or ActionKind.Reload))
        {
            return action switch
            {
                ActionKind.Start => RunState.Starting,
                ActionKind.Promote => RunState.Promoting,
                ActionKind.Demote => RunState.Demoting,
                ActionKind.MigrateTo or ActionKind.MigrateFrom => RunState.Migrating,
                _ => RunState.Stopping,
            };
        }

        if (record.State is RecordedState.Stopped or RecordedState.Unspecified && record.Unfinished is null)
        {
            return null;
        }

        // Of a node that was not met yet there is only what it did before.
        return isLost ? RunState.Unclean
            : record.MigratedTo.Length > 0 ? RunState.Migrating
            : record.State is RecordedState.Started or RecordedState.Unspecified ? RunState.Started
            : RunState.Failed;
    }
}
