using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>Sums a status up. Every verdict that is not positive has a problem of its severity by then. Pure.</summary>
public static class HealthSummary
{
    /// <summary>Returns the health of the cluster.</summary>
    public static ClusterHealth Of(GetStatusResponse status)
    {
        var worst = status.Problems.Where(problem => problem.Severity != Severity.Info)
            .MaxBy(problem => (problem.Severity, !problem.Transient));
        var headline = status.Quorate ? WithQuorum(status, worst) : WithoutQuorum(status);
        return new ClusterHealth
        {
            Severity = !status.Quorate || worst?.Severity == Severity.Critical ? Severity.Critical
                : worst is null ? Severity.Info : Severity.Warning,
            AllWell = headline is null,
            Headline = headline ?? "All is well",
            Notes = { Notes(status) },
        };
    }

    private static string WithoutQuorum(GetStatusResponse status) => status.SilentPeers().ToList() is [_, ..] silent
        ? $"{Headlines.Are(silent, "nodes")} silent, and the quorum is lost"
        : "The quorum is lost";

    /// <summary>A missing node comes first, as most other problems follow from it.</summary>
    private static string? WithQuorum(GetStatusResponse status, Problem? worst)
    {
        var missing = MissingNodes(status);
        var down = Say(Resources(status, one => one.EffectiveAvailability() == Availability.Down), "resources", "down");
        if (down is not null)
        {
            return missing is null ? down : $"{missing}, and {down}";
        }

        if (worst is not null)
        {
            return missing is not null && (worst.Severity != Severity.Critical || worst.Code == "MK-NODE-UNCLEAN")
                ? missing
                : Headlines.Of(worst);
        }

        return missing ?? Say(Nodes(status, node => !node.IsOnline()), "nodes", "not online")
            ?? Say(Nodes(status, node => node.State == NodeState.Joining), "nodes", "probing new resources")
            ?? (status.Pending.Any(pending => pending.Obstacle.Length > 0) ? "A request is held up" : null);
    }

    private static string? MissingNodes(GetStatusResponse status) =>
        Say(Nodes(status, node => node.State == NodeState.Unclean), "nodes", "lost and not yet fenced")
        ?? Say(Nodes(status, node => node.Verdict?.Availability == Availability.Down), "nodes", "offline");

    private static IEnumerable<string> Notes(GetStatusResponse status) =>
        from note in new (List<string> Names, string Plural, string State)[]
        {
            (Nodes(status, node => node.Standby), "nodes", "in standby"),
            (Nodes(status, node => node.Maintenance), "nodes", "in maintenance"),
            (Resources(status, one => one.Disabled), "resources", "disabled"),
            (Resources(status, one => one is { Disabled: false, Verdict.Availability: Availability.Stopped }),
                "resources", "stopped"),
            (Resources(status, one => !one.Managed && !status.Maintenance), "resources", "not managed"),
        }
        where note.Names.Count > 0
        select $"{Headlines.Some(note.Names, note.Plural)} {note.State}";

    private static string? Say(List<string> names, string plural, string state) =>
        names.Count == 0 ? null : $"{Headlines.Are(names, plural)} {state}";

    private static List<string> Nodes(GetStatusResponse status, Func<NodeStatus, bool> which) =>
        [.. status.Nodes.Where(which).Select(node => node.Name)];

    private static List<string> Resources(GetStatusResponse status, Func<ResourceStatus, bool> which) =>
        [.. status.Resources.Where(which).Select(resource => resource.Name)];
}
