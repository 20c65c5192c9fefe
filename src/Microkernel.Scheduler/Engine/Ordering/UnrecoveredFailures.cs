namespace Microkernel.Scheduling.Engine;

/// <summary>
/// Holds up the starts of what needs a resource that has failed and is left alone. Such a resource counts as active, so that it
/// starts nowhere else, but nothing can stand on it. What runs already is not stopped for it.
/// </summary>
internal static class UnrecoveredFailures
{
    public static Changes HoldUp(GraphAction first, GraphAction then, OrderType type) =>
        (type & (OrderType.RunnableFirst | OrderType.Asymmetrical)) != 0 && then is { Task: Tasks.Start, Resource: { } dependent }
        && first is { Task: Tasks.Start or Tasks.Started or Tasks.Promote or Tasks.Promoted, Resource: { } needed }
        && dependent.Parent != needed && IsBroken(needed) && Forbid(dependent, first)
            ? Changes.Then : Changes.None;

    private static bool IsBroken(Resource resource) => resource.Kind switch
    {
        ResourceKind.Primitive => resource is { Managed: false, Failure.Length: > 0 },
        ResourceKind.Group => resource.Children.Exists(IsBroken),
        _ => resource.Children.Exists(IsBroken) && resource.Children.TrueForAll(c => IsBroken(c) || c.Place(current: false) is null),
    };

    private static bool Forbid(Resource dependent, GraphAction because)
    {
        var any = false;
        foreach (var primitive in dependent.Primitives())
        {
            if (primitive.Find(Tasks.Start) is { Optional: false, Runnable: true, IsCertain: false } start)
            {
                (start.Runnable, start.Migratable, start.Because, any) = (false, false, because, true);
                OrderPropagation.BlockDependents(start);
                OrderPropagation.Spread(start);
            }
        }

        return any;
    }
}
