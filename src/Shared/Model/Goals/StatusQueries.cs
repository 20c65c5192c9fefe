using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Questions that goals, jobs and commands ask of a status.</summary>
public static class StatusQueries
{
    /// <summary>Up to this many nodes, all of them vote.</summary>
    private const int AllVoteMax = 5;

    /// <summary>Returns what the status says of a resource, or of each member of a group.</summary>
    public static IEnumerable<ResourceStatus> Of(this GetStatusResponse status, IEnumerable<string> names)
    {
        var wanted = names.ToHashSet();
        return status.Resources.Where(resource => wanted.Contains(resource.Name) || wanted.Contains(resource.Group));
    }

    /// <summary>Returns where a resource runs, or a clone is promoted.</summary>
    public static IEnumerable<string> PlacesOf(this ResourceStatus resource) => resource.Instances
        .Where(instance => instance.State == RunState.Started && (instance.Promoted || !resource.Cloned))
        .Select(instance => instance.Node);

    /// <summary>Tells whether the check of a resource still has time for its first pass.</summary>
    public static bool AwaitsCheck(this ResourceStatus resource) => resource.Instances
        .Any(one => one.Check is { State: CheckState.Starting } or { State: CheckState.Unspecified, Reason: "" });

    /// <summary>Tells whether only some of the nodes vote.</summary>
    public static bool HasChosenVoters(this GetStatusResponse status) =>
        status.Nodes.Count > Math.Max(AllVoteMax, status.Voters) && status.Nodes.Any(node => node.Voter);

    /// <summary>Why the next node should not be touched; null when nothing stands against it.</summary>
    public static string? Unrest(this GetStatusResponse status)
    {
        if (!status.Quorate)
        {
            return "there is no quorum";
        }

        if (status.Nodes.FirstOrDefault(node => node.State != NodeState.Online) is { } missing)
        {
            return $"{missing.Name} is {missing.State.ToString().ToLowerInvariant()}: {missing.Reason}";
        }

        if (status.Transition is { } transition)
        {
            return $"resources are on the move: {string.Join(", ", transition.Running)}";
        }

        return status.Nodes.Any(node => node.Leader) ? null : "there is no leader";
    }

    /// <summary>
    /// Returns the node on which an interrupted resource runs again, in its role; null while it does not.
    /// </summary>
    public static string? BackOn(this GetStatusResponse status, DrillMove move) =>
        status.Resources.FirstOrDefault(one => one.Name == move.Resource)?.Instances
            .FirstOrDefault(one => one.State == RunState.Started && (one.Promoted || !move.Promoted))?.Node;
}
