namespace Microkernel.Scheduling.Engine;

/// <summary>
/// Sees to it that those that may run only together are never apart on the way, and those that may not never together: a
/// start waits for the stop that makes room for it.
/// </summary>
internal static class CompanyOrders
{
    public static void Create(Cluster cluster)
    {
        foreach (var colocation in cluster.Colocations)
        {
            if (colocation is
                {
                    IsMandatory: true, Attribute: null, DependentRole: ResourceRole.Unknown,
                    PrimaryRole: ResourceRole.Unknown
                }
                && (colocation.Score < 0 || !(colocation.Dependent.Top.IsClone || colocation.Primary.Top.IsClone)))
            {
                Keep(colocation.Dependent, colocation.Primary, colocation.Score > 0);
                Keep(colocation.Primary, colocation.Dependent, colocation.Score > 0);
            }
        }
    }

    private static void Keep(Resource starting, Resource stopping, bool together)
    {
        foreach (var primitive in starting.Primitives())
        {
            if (primitive.AssignedTo is not { } place || primitive.Find(Tasks.Start, place) is not { } start)
            {
                continue;
            }

            foreach (var other in stopping.Primitives())
            {
                foreach (var node in other.RunningOn)
                {
                    if ((node != place) == together && other.Find(Tasks.Stop, node) is { } stop)
                    {
                        // What migrates live is there before it is stopped where it was; that it does is not
                        // certain yet.
                        var isArrival = together && stop.Migratable;
                        ActionLinks.Link(isArrival ? other.Find(Tasks.MigrateFrom) : null, start, OrderType.Optional);
                        ActionLinks.Link(stop, start,
                            OrderType.Optional | (isArrival ? OrderType.FirstNotMigrating : OrderType.None));
                    }
                }
            }
        }
    }
}
