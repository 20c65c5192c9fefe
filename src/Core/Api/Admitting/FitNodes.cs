using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>
/// Distinguishes a resource that its constraints leave no place, which somebody has asked for, from one whose place is
/// too small or cannot start it. Pure.
/// </summary>
internal static class FitNodes
{
    /// <summary>The cluster as if everything had room, and no start or probe had failed.</summary>
    public static ClusterSnapshot Suppose(ClusterSnapshot snapshot)
    {
        var records = snapshot.StoredResources;
        foreach (var (at, record) in records.Notable.Where(pair => CannotStart(pair.Value)))
        {
            var cleared = record.Clone();
            FailureCounts.Clear(cleared);
            records = records.SetItem(at, cleared);
        }

        var cluster = snapshot.OfKind(Kind.Cluster).FirstOrDefault()?.Clone()
            ?? new() { Metadata = new() { Name = "cluster" }, Cluster = new() };
        cluster.Cluster.PlacementStrategy = V1.PlacementStrategy.None;
        var objects = snapshot.Objects.SetItem(ObjectCodec.Key(cluster), cluster);
        return snapshot with { StoredResources = records, Objects = objects };
    }

    /// <summary>Whether an instance that finds no node would find one in the supposed cluster.</summary>
    public static bool WouldKeep(string instance, ClusterSnapshot snapshot, Lazy<Plan?> supposed)
    {
        var hasFailed = snapshot.Resources.Notable.Any(one => one.Key.Resource == instance && CannotStart(one.Value));
        return (hasFailed || !GivesWay(instance, snapshot))
            && supposed.Value?.Placements.Any(place => place.Resource == instance && place.Node is not null) == true;
    }

    /// <summary>A lower priority is the declared consent to stop where there is not room for all.</summary>
    private static bool GivesWay(string instance, ClusterSnapshot snapshot)
    {
        return snapshot.DeclarationOf(instance) is { } own
            && snapshot.OfKind(Kind.Resource).Max(PriorityOf) > PriorityOf(own);

        int? PriorityOf(V1.Object one) =>
            one.Resource.Priority != 0 ? one.Resource.Priority : snapshot.GroupOf(one)?.Priority ?? 0;
    }

    private static bool CannotStart(ResourceRecord record) => record.State == RecordedState.Stopped
        && (FailureCounts.LastOperation(record) == V1.Operation.Start || ResourceOutcome.WhyUnfit(record) is not null);
}
