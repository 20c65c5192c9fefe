using Etcdserverpb;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Keeps the declaration of a deleted resource until it has stopped. For clients the objects are gone at once. Pure.
/// </summary>
internal static class Deletions
{
    /// <summary>
    /// What has to be kept of deleted objects; null when nothing that may be active needs any of them.
    /// </summary>
    /// <param name="before">The store with the objects still in it.</param>
    /// <param name="deleted">The objects.</param>
    public static DeletionRecord? RecordOf(ClusterSnapshot before, IReadOnlyCollection<Object> deleted)
    {
        var (active, secrets) = InUse(before);
        var resources = StopsOrphans(before)
            ? deleted.Where(found => found.Resource is not null && active.Contains(found.Name())).ToList()
            : [];
        var names = resources.Select(resource => resource.Name()).ToHashSet();
        var record = new DeletionRecord
        {
            Objects =
            {
                resources.Select(resource => Disabled(before, resource)),
                resources.SelectMany(resource => Below(before, resource.Name(), names)
                    .Select(first => OrderingOf(before, first, resource.Name()))),
                deleted.Where(found => found.Secret is not null && secrets.Contains(found.Name())),
            },
        };
        return record.Objects.Count > 0 ? record : null;
    }

    /// <summary>
    /// Writes that forget the deletions that nothing needs any more; none while each waits for a stop.
    /// </summary>
    public static IReadOnlyList<RequestOp> Forget(ClusterSnapshot snapshot) =>
        !snapshot.Deletions.IsEmpty && Finished(snapshot) is { Count: > 0 } finished
            ? [.. finished.Select(Tables.Deletions.Delete), .. Refreshes.Writes([.. Namesakes(snapshot, finished)])]
            : [];

    private static List<string> Finished(ClusterSnapshot snapshot)
    {
        var (active, secrets) = InUse(snapshot);
        var counts = snapshot.Deleted.ToHashSet(ReferenceEqualityComparer.Instance);
        return [.. snapshot.Deletions.Where(deletion => !deletion.Value.Objects.Any(IsNeeded))
            .Select(deletion => deletion.Key).Take(Transaction.BatchMax)];

        bool IsNeeded(Object deleted) => counts.Contains(deleted) &&
            (deleted.Resource is not null
                ? active.Contains(deleted.Name())
                : deleted.Secret is not null && secrets.Contains(deleted.Name()));
    }

    /// <summary>
    /// What the stops of a finished deletion may have ended as well: a resource that was found active beside one of the
    /// same agent can be that one under a new name.
    /// </summary>
    private static IEnumerable<ResourceOnNode> Namesakes(ClusterSnapshot snapshot, IEnumerable<string> finished)
    {
        var agents = finished.SelectMany(key => snapshot.Deletions[key].Objects)
            .Select(deleted => deleted.Resource?.Agent).ToHashSet();
        return ActiveState.Anywhere(snapshot).Where(pair => pair.Value.Found && agents.Contains(pair.Value.Agent))
            .Select(pair => pair.Key with { Resource = InstanceNames.ResourceOf(pair.Key.Resource) }).Distinct();
    }

    private static (HashSet<string> Resources, HashSet<string> Secrets) InUse(ClusterSnapshot snapshot)
    {
        // A probe that is due may find it on a node to which it was moved by hand.
        var active = snapshot.Resources.Notable.Where(pair => Claims.IsHeld(snapshot, pair.Key))
            .Concat(snapshot.Refreshes.IsEmpty ? [] : snapshot.Resources.Where(pair =>
                snapshot.Members.GetValueOrDefault(pair.Key.Node)?.State == MemberState.Online
                && Refreshes.IsDue(snapshot, pair.Key, pair.Value) && Claims.IsLookedFor(snapshot, pair.Key)
                && snapshot.InstancesOf(InstanceNames.ResourceOf(pair.Key.Resource))
                    .Contains(pair.Key.Resource)))
            .ToList();
        return (
            [.. active.Select(pair => InstanceNames.ResourceOf(pair.Key.Resource))],
            [.. active.SelectMany(pair => ResourceDefinition.SecretsOf(snapshot, pair.Key.Resource, pair.Value).Values)
                .Select(used => used.Secret)]);
    }

    private static bool StopsOrphans(ClusterSnapshot snapshot) =>
        snapshot.Find(Object.SpecOneofCase.Cluster, Defaults.ClusterName)?.Cluster
        is not { HasStopOrphans: true, StopOrphans: false };

    /// <summary>The resource by itself, without its group, and to be stopped also where it was not managed.</summary>
    private static Object Disabled(ClusterSnapshot before, Object resource)
    {
        var spec = resource.Resource.Clone();
        spec.TargetRole = TargetRole.Stopped;
        spec.Maintenance = false;
        spec.Clone_ = before.CloneOf(resource.Name());
        spec.ClearManaged();
        return new Object
        {
            Metadata = new ObjectMeta { Name = resource.Name(), Generation = resource.Metadata.Generation },
            Resource = spec,
        };
    }

    /// <summary>The nearest of some resources that one depends on, also by way of others.</summary>
    private static IEnumerable<string> Below(ClusterSnapshot before, string resource, HashSet<string> among)
    {
        var seen = new HashSet<string> { resource };
        var next = new Stack<string>(before.DependenciesOf(resource));
        while (next.TryPop(out var name))
        {
            if (!seen.Add(name))
            {
                continue;
            }

            if (among.Contains(name))
            {
                yield return name;
            }
            else
            {
                foreach (var further in before.DependenciesOf(name))
                {
                    next.Push(further);
                }
            }
        }
    }

    // No declared object has a space in its name.
    private static Object OrderingOf(ClusterSnapshot before, string first, string then) => new()
    {
        Metadata = new ObjectMeta { Name = $"{first} before {then}" },
        Order = new OrderSpec
        {
            First = first,
            Then = then,
            FirstAction = before.CloneOf(first)?.Promotable is not null && before.CloneOf(then) is null
                ? OrderAction.Promote
                : OrderAction.Start,
            ThenAction = OrderAction.Start,
        },
    };
}
