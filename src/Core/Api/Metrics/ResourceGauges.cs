using System.Diagnostics.Metrics;
using Microkernel.Api.Verdicts;
using Microkernel.Kernel.State;
using Microkernel.Model.Reports;
using Microkernel.Model.Verdicts;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Metrics;

/// <summary>
/// Gauges of the resources' states. Only the leader exports them: there may be thousands, and each node would repeat
/// them.
/// </summary>
internal static class ResourceGauges
{
    public static void AddTo(Meter meter, ClusterTracker tracker, ScrapedStatus status)
    {
        // Labels: resource, state.
        Add("microkernel_resource_state",
            "Always 1; the label is the resource's state: started, stopped, starting, stopping, failed or unclean.",
            resource => [new Measurement<int>(
                1, Name(resource), new("state", resource.State.ToString().ToLowerInvariant()))]);
        // Labels: resource, availability.
        Add("microkernel_resource_availability",
            "Always 1; the label is the verdict on the resource: available, degraded, down, unknown or stopped.",
            resource => [new(1, Name(resource), new("availability", resource.Verdict.Availability.Word()))]);
        // Labels: resource.
        Add("microkernel_resource_planned_outage",
            "1 for a resource that is down only for its first start or a requested change.",
            resource => [new(resource.Verdict.Planned ? 1 : 0, Name(resource))]);
        // Labels: resource, node.
        Add("microkernel_resource_active", "1 for each node that a resource is active on.",
            resource => resource.Instances
                .Where(one => one.State != RunState.Starting && !ResourceJudge.IsUnknown(one))
                .DistinctBy(one => one.Node)
                .Select(one => new Measurement<int>(1, Name(resource), new("node", one.Node))));
        // Labels: resource.
        Add(
            "microkernel_resource_up",
            "1 for a resource with an instance that is started, 0 where each has failed, is lost or is not there.",
            resource => [new Measurement<int>(resource.Instances.Any(ResourceJudge.Runs) ? 1 : 0, Name(resource))]);
        // Labels: resource.
        Add(
            "microkernel_resource_wanted",
            "1 for a resource that is declared to run, 0 for one declared to be stopped, or optional and stopped.",
            resource => [new Measurement<int>(IsWanted(tracker.Current, resource) ? 1 : 0, Name(resource))]);
        // Labels: resource.
        Add("microkernel_resource_managed", "1 for a resource that the cluster acts on, 0 where it only watches.",
            resource => [new Measurement<int>(resource.Managed ? 1 : 0, Name(resource))]);
        // Labels: resource, node.
        Add("microkernel_resource_failures", "Failures of a resource on a node that count.",
            resource => resource.Failures.Select(failure =>
                new Measurement<int>((int)failure.Count, Name(resource), new("node", failure.Node))));
        // Labels: resource.
        Add("microkernel_resource_migration_threshold",
            "Failures on a node after which a resource moves away; 0: never for that reason.",
            resource => [new Measurement<int>(
                (int)(tracker.Current.Find(Object.SpecOneofCase.Resource, resource.Name)?.Resource.MigrationThreshold
                    ?? 0),
                Name(resource))]);
        // Labels: service, kind.
        meter.CreateObservableCounter(
            "microkernel_service_downtime_seconds_total", () => Downtimes(tracker.Current, status.Current),
            description: "How long a group, database or other resource has been down: planned, unplanned or unknown.");

        void Add(string name, string description, Func<ResourceStatus, IEnumerable<Measurement<int>>> read) =>
            meter.CreateObservableGauge(name, () => IsLeader(status.Current)
                ? status.Current.Resources.SelectMany(read)
                : [], description: description);
    }

    private static IEnumerable<Measurement<double>> Downtimes(ClusterSnapshot snapshot, GetStatusResponse status) =>
        from account in (IsLeader(status) ? snapshot.Notifications?.Ledger?.Services : null) ?? []
        where account.Value.Deleted is null
        from kind in new[] { DowntimeKind.Planned, DowntimeKind.Unplanned, DowntimeKind.Unknown }
        select new Measurement<double>(
            account.Value.Total(kind, status.Time).TotalSeconds, new("service", account.Key),
            new("kind", kind.ToString().ToLowerInvariant()));

    private static bool IsLeader(GetStatusResponse status) => status.Quorate && status.Leader == status.Node;

    private static bool IsWanted(ClusterSnapshot snapshot, ResourceStatus resource) =>
        !(resource.State == RunState.Stopped && snapshot.IsOptional(resource.Name)) &&
        snapshot.Find(Object.SpecOneofCase.Resource, resource.Name)?.Resource.TargetRole != TargetRole.Stopped &&
        snapshot.Find(Object.SpecOneofCase.Group, resource.Group)?.Group.TargetRole != TargetRole.Stopped;

    private static KeyValuePair<string, object?> Name(ResourceStatus resource) => new("resource", resource.Name);
}
