using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>
/// Leaves alone what an order puts under a resource that the cluster may not touch, on that resource's node: a disk is neither
/// demoted nor stopped under a guest that cannot be stopped first.
/// </summary>
internal static class NeededBases
{
    public static void Leave(Cluster cluster)
    {
        var stuck = new Queue<Resource>(cluster.Primitives().Where(p => p.Pin?.Kind is PinKind.Joining or PinKind.Blocked));
        if (stuck.Count == 0)
        {
            return;
        }

        var orders = cluster.Orderings
            .Where(o => o is { FirstTask: Tasks.Stop, ThenTask: Tasks.Stop or Tasks.Demote } && (o.Type & OrderType.ImpliesFirst) != 0)
            .ToLookup(o => o.First);
        var seen = stuck.ToHashSet();
        while (stuck.TryDequeue(out var upper))
        {
            foreach (var lower in Below(upper, orders).Where(lower => IsWith(lower, upper) && seen.Add(lower)))
            {
                if (lower.Managed)
                {
                    SightingJudge.Leave(lower, new Pin(
                        PinKind.Needed, $"{upper.ConfiguredId}, which needs it, is left alone{ActionReasons.OrderBetween(lower, upper)}"));
                }

                stuck.Enqueue(lower);
            }
        }
    }

    private static IEnumerable<Resource> Below(Resource upper, ILookup<Resource?, Ordering> orders)
    {
        var below = upper.Parent is { Kind: ResourceKind.Group } group ? group.Children.TakeWhile(m => m != upper) : [];
        for (var whole = upper; whole is not null; whole = whole.Parent)
        {
            below = below.Concat(orders[whole].SelectMany(order => (order.Then?.Primitives() ?? [])
                .Where(p => order.ThenTask == Tasks.Stop || p.Role == ResourceRole.Promoted)));
        }

        return below;
    }

    private static bool IsWith(Resource lower, Resource upper) =>
        lower.RunningOn.Exists(n => n.Pin is null && upper.RunningOn.Contains(n))
        && !lower.RunningOn.Exists(n => n.Unclean) && !NeededMembers.IsBusy(lower);
}
