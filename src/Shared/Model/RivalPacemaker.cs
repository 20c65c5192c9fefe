using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>What the drill and <c>mkctl doctor</c> report of a Pacemaker that runs on a node.</summary>
public static class RivalPacemaker
{
    /// <summary>Marks it among the problems that a host reports to the drill.</summary>
    public const string Code = "pacemaker";

    /// <summary>Annotation of the Cluster: how far <c>mkctl migrate</c> is.</summary>
    public const string MigrationStep = "migrate/step";

    /// <summary>The step at which this cluster manages alone.</summary>
    public const string TakenOver = "taken-over";

    /// <summary>Returns whether a cut-over is under way, in which both are meant to run.</summary>
    public static bool IsExpected(IEnumerable<V1.Object> objects) => objects.Any(one => one.Cluster is not null
        && one.Metadata.Annotations.GetValueOrDefault(MigrationStep) is "shadow" or "paused" or "adopted");

    /// <summary>Returns the problem of a host on which it runs.</summary>
    public static Problem On(string host) => new()
    {
        Code = Code,
        About = new ObjectReference { Kind = "Node", Name = host },
        Message = $"Pacemaker also runs on {host}, and may start the same services or fence a node.",
        Remedy = "To take its resources over, begin with 'mkctl migrate check'."
            + $" If it has none, run on {host}: systemctl disable --now pacemaker corosync.",
    };

    /// <summary>Returns why an object must not be applied during a cut-over; null where it may.</summary>
    public static string? Against(V1.Object next, V1.Object? before)
    {
        if (next is { Metadata.Revision: 0 } and ({ Cluster: not null } or { Resource: not null })
            && IsMarked(before) && !IsMarked(next))
        {
            return "Pacemaker may still manage the same services, and this would erase the record of the cut-over. "
                + "Use 'mkctl set' or 'mkctl edit' until 'mkctl migrate take-over'";
        }

        return IsOnCorosyncsPort(next) && !IsOnCorosyncsPort(before)
            ? $"port {Defaults.RingPort} would take corosync's packets, and Pacemaker would fence a node. Use 5415"
            : null;
    }

    private static bool IsMarked(V1.Object? item) =>
        item?.Metadata.Annotations.Keys.Any(name => name.StartsWith("migrate/", StringComparison.Ordinal)) == true;

    private static bool IsOnCorosyncsPort(V1.Object? item) => item?.Ring is { Port: 0 or Defaults.RingPort };
}
