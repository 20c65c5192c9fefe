using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>Says why something is done, or cannot be.</summary>
internal static class ActionReasons
{
    // Reasons refer to each other; a chain that is longer tells nobody anything.
    private const int MaxSteps = 20;

    public static string Of(GraphAction action)
    {
        if (action.Resource is not { } resource)
        {
            return action.Reason;
        }

        return action.Task switch
        {
            Tasks.Start => OfStart(action, resource),
            Tasks.Stop => OfStop(action, resource),
            Tasks.Promote => "it is the best to promote",
            Tasks.Demote => OfDemote(action, resource),
            _ => $"it moves from {(resource.MigrationSource ?? resource.RunningOn[0]).Name} to "
                + $"{resource.AssignedTo?.Name} and keeps running",
        };
    }

    /// <summary>Says why an action that is wanted cannot be done.</summary>
    public static string WhyNot(GraphAction held)
    {
        if (held.Reason.Length > 0)
        {
            return held.Reason;
        }

        return OtherThan(held) is not { } other ? "it cannot be done now"
            : other.Resource!.Pin is null
                ? $"{other.Resource.ConfiguredId}, which it needs, does not run{OrderBetween(other.Resource, held.Resource!)}"
                : $"{other.Resource.ConfiguredId}, which it needs, is left alone and not known to run"
                    + OrderBetween(other.Resource, held.Resource!);
    }

    /// <summary>Names the constraint that orders two resources, in brackets; empty where none does.</summary>
    public static string OrderBetween(Resource first, Resource then)
    {
        for (var a = first; a is not null; a = a.Parent)
        {
            for (var b = then; b is not null; b = b.Parent)
            {
                if (a.Parent is { Kind: ResourceKind.Group } group && group == b.Parent)
                {
                    return $" (group {group.ConfiguredId})";
                }

                if (first.Cluster.OrderNames.TryGetValue((a, b), out var name))
                {
                    return $" ({name})";
                }
            }
        }

        return "";
    }

    private static string OfStart(GraphAction start, Resource resource)
    {
        var from = resource.RunningOn.Count > 0 ? resource.RunningOn[0] : null;
        return from is null ? "it is wanted and does not run"
            : from == start.Node ? "it was stopped to be started again"
            : from.Unclean ? $"it ran on {from.Name}, which is fenced"
            : $"it moves from {from.Name}";
    }

    private static string OfStop(GraphAction stop, Resource resource)
    {
        var (here, place) = (stop.Node!, Outcomes.PlaceOf(resource));
        if (resource.Orphan || place is null)
        {
            return resource.Orphan && !resource.Top.IsClone ? resource.NextRoleReason
                : resource is { Top.IsClone: true, NextRoleReason: Engine.Placement.NoNode }
                    ? OfSurplus(resource, here) : PlacementReasons.Of(resource, place);
        }

        if (stop.ClearsDoubt)
        {
            return $"{resource.Doubt}; it runs on {resource.RunningOn[0].Name}";
        }

        if (stop.Dangling || resource.MigrationSource == here || stop.Migratable)
        {
            return $"it was migrated live to {place.Name}";
        }

        if (resource.RunningOn.Count > 1)
        {
            var why = resource.Failure.Length > 0 ? resource.Failure
                : $"is active {Words.Times(resource.RunningOn.Count)} ({string.Join(", ", resource.RunningOn)})";
            return $"it {why}: all copies are stopped, and one is started";
        }

        return place != here ? $"it moves to {place.Name} ({PlacementReasons.OfLeaving(resource, here, place)})"
            : resource.Failure.Length > 0 ? $"it {resource.Failure} and is restarted"
            : resource.ChangedOn.Has(here.Index) ? "its definition has changed"
            : stop.UnderWay ? "a stop is under way"
            : OtherThan(stop) is { } other ? $"it needs {other.Resource!.ConfiguredId}, which {Does(other.Resource)}"
                + OrderBetween(other.Resource, resource)
            : "it is restarted";
    }

    // An instance of a clone has no place of its own that it could go to.
    private static string OfSurplus(Resource instance, Node here) =>
        !here.IsAvailable || (instance.Top.Bans ?? []).Exists(b => b.Node == here)
            ? PlacementReasons.WhyNot(instance, here)
            : instance.Top.Primitives().Count(p => p.ConfiguredId == instance.ConfiguredId && p.AssignedTo is not null)
                >= instance.Top.Settings.Clone!.Max ? $"there shall be no more than {instance.Top.Settings.Clone.Max}"
            : PlacementReasons.WhyNot(instance, here);

    private static string OfDemote(GraphAction demote, Resource resource) =>
        resource.Failure.Length > 0 ? $"it {resource.Failure}"
        : Outcomes.PlaceOf(resource) == demote.Node && resource.NextRole == ResourceRole.Promoted ? "it is restarted"
        : resource.NextRoleReason.Length > 0 ? resource.NextRoleReason : "it is not to be promoted here";

    private static string Does(Resource first) => !first.Primitives().Any(p => Outcomes.PlaceOf(p) is not null) ? "stops"
        : first.IsActive ? "restarts" : "starts";

    // The first action of another resource that made this one necessary, or impossible.
    private static GraphAction? OtherThan(GraphAction action)
    {
        var because = action.Because;
        for (var i = 0; i < MaxSteps && because is not null; i++)
        {
            if (because.Resource is { } other && other != action.Resource
                && (other.Kind == ResourceKind.Primitive || other.Top != action.Resource?.Top))
            {
                return because;
            }

            because = because.Because;
        }

        return null;
    }
}
