using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Builds the status of each resource from the nodes' records and the actions under way.</summary>
internal static class ResourceStatuses
{
    /// <summary>Tells of each resource.</summary>
    /// <param name="monitoring">The store, and what of it is watched.</param>
    /// <param name="publisher">What is under way, where this node leads.</param>
    /// <param name="heldUp">Why resources are held up, by name.</param>
    /// <param name="now">The time, by which failures expire.</param>
    public static IEnumerable<ResourceStatus> Of(
        MonitoringGaps monitoring, TransitionPublisher publisher, IReadOnlyDictionary<string, string> heldUp,
        DateTimeOffset now)
    {
        var snapshot = monitoring.Snapshot;
        var groups = snapshot.OfKind(Object.SpecOneofCase.Group).ToList();
        var place = new Dictionary<string, (Object Group, int Index)>();
        foreach (var group in groups)
        {
            for (var index = 0; index < group.Group.Members.Count; index++)
            {
                place[group.Group.Members[index]] = (group, index);
            }
        }

        var records = InstanceStatuses.ByResource(
            snapshot, publisher.UnderWayKeys.Select(key => new ResourceOnNode(key.Node, key.Resource)));
        var underWay = publisher.UnderWay;
        var blindSpots = new BlindSpots(snapshot);
        var obstacles = TakeoverObstacles.Of(snapshot).SelectMany(onNode => onNode).ToLookup(one => one.Resource);
        return snapshot.OfKind(Object.SpecOneofCase.Resource)
            .Concat(snapshot.Deleted.Where(deleted => deleted.Resource is not null))
            .OrderBy(found => place.TryGetValue(found.Name(), out var at)
                ? at.Group.Name()
                : found.Name(), NameOrder.Instance)
            .ThenBy(found => place.TryGetValue(found.Name(), out var at) ? at.Index : 0)
            .Select(found => StatusOf(
                monitoring, underWay[found.Name()].ToDictionary(), blindSpots, heldUp, found,
                place.GetValueOrDefault(found.Name()).Group, [.. records[found.Name()]], obstacles[found.Name()], now))
            .Where(status => !status.Deleted || status.Instances.Count > 0);
    }

    private static ResourceStatus StatusOf(
        MonitoringGaps monitoring, Dictionary<ResourceOnNode, (ActionKind Kind, string Reason)> underWay,
        BlindSpots blindSpots, IReadOnlyDictionary<string, string> heldUp, Object resource, Object? group,
        IReadOnlyList<(ResourceOnNode At, ResourceRecord Record)> records, IEnumerable<TakeoverObstacle> obstacles,
        DateTimeOffset now)
    {
        var name = resource.Name();
        var failureTimeout = resource.Resource.EffectiveFailureTimeout();
        var status = new ResourceStatus
        {
            Name = name,
            Agent = resource.Resource.Agent,
            Group = group?.Name() ?? "",
            Managed = monitoring.Snapshot.IsManaged(resource),
            Disabled = resource.Resource.IsDisabled(group?.Group),
            Deleted = monitoring.Snapshot.Find(Object.SpecOneofCase.Resource, name) is null,
            FencedForStop =
            {
                records.Where(one => FailureCounts.HasCostItsNode(one.Record, failureTimeout, now))
                    .Select(one => one.At.Node).Distinct(),
            },
            Cloned = (resource.Resource.Clone_ ?? group?.Group.Clone_) is not null,
            Promotable = (resource.Resource.Clone_ ?? group?.Group.Clone_)?.Promotable is not null,
            Database = Databases.Of(resource, other => monitoring.Snapshot.Find(Object.SpecOneofCase.Resource, other)),
            Created = resource.Metadata.Created,
            Checked = resource.Resource.Check is not null,
            State = RunState.Stopped,
            Obstacles = { obstacles },
            UnknownOn = { blindSpots.Of(name) },
        };
        foreach (var (at, record) in records)
        {
            if (record.State is RecordedState.Failed or RecordedState.StopFailed
                || record.LastFailure is { Unfit: true } ||
                !FailureCounts.HaveExpired(record, failureTimeout, now))
            {
                AddFailure(status, at.Node, record);
            }
        }

        status.Instances.Add(InstanceStatuses.Of(monitoring, records, underWay));
        // A driver that describes the members of its service also scores them.
        status.ElectsPrimary = status.Promotable && status.Instances.All(one => one.Detail.Length == 0)
            && monitoring.Snapshot.Agents.Has(status.Agent, traits => traits.ElectsPrimary);
        var active = status.Instances.Where(one => one.State != RunState.Starting).ToList();
        status.Nodes.Add(active.Select(one => one.Node).Distinct());
        status.Since = records.Where(one => active.Any(instance => instance.Node == one.At.Node))
            .Select(one => one.Record.Since).MaxBy(since => since?.ToDateTimeOffset());
        if (status.Instances.Count > 0)
        {
            status.State = status.Instances.Select(one => one.State).MaxBy(Weight);
        }

        status.Reason = underWay.Count > 0 ? underWay.First().Value.Reason
            : monitoring.QuorumLost is not null && status.Instances.Count == 0
                ? $"{monitoring.Self} does not run it, and without a quorum cannot tell whether another node does"
            : records.Select(one => one.Record)
                .FirstOrDefault(record => record is { State: RecordedState.Failed, UnmanagedFinding.Length: > 0 })
                ?.UnmanagedFinding ?? heldUp.GetValueOrDefault(name) ?? FailureReason(status);
        return status;
    }

    /// <summary>The failure that counts now, else the latest. It names its node unless the state does.</summary>
    public static string FailureReason(ResourceStatus status)
    {
        var failedOn = status.Instances.Where(one => one.State == RunState.Failed).Select(one => one.Node).ToList();
        return status.Failures.MaxBy(one => (failedOn.Contains(one.Node), one.Time?.ToDateTimeOffset())) switch
        {
            null => "",
            { } last when failedOn is [var only] && only == last.Node => last.Reason,
            { } last => $"{last.Operation} failed on {last.Node}: {last.Reason}",
        };
    }

    /// <summary>What is said of all instances together is what most needs to be known of any.</summary>
    private static int Weight(RunState state) => state switch
    {
        RunState.Unclean => 4,
        RunState.Failed => 3,
        RunState.Started => 1,
        _ => 2,
    };

    private static void AddFailure(ResourceStatus status, string node, ResourceRecord record)
    {
        if (record.Failures == 0 || record.LastFailure is not { } last)
        {
            return;
        }

        status.Failures.Add(new ResourceFailure
        {
            Node = node,
            Count = record.Failures,
            OperationCount = FailureCounts.RepeatsOf(record),
            Operation = last.Operation,
            Reason = last.Reason,
            Output = last.Output,
            Time = last.Time,
            ExitCode = last.ExitCode,
            Unfit = ResourceOutcome.WhyUnfit(record) is not null,
        });
    }
}
