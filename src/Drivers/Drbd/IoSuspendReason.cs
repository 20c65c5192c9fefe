namespace Microkernel.Drivers.Drbd;

/// <summary>Explains why DRBD has suspended I/O and what resumes it.</summary>
/// <remarks>
/// <c>drbdadm resume-io</c> ends it whatever the cause: without a quorum a minority would write on, and without data
/// the writes that wait would fail. So the worst cause is told alone, and that command only where nothing is lost by
/// it.
/// </remarks>
internal static class IoSuspendReason
{
    /// <summary>Returns it for people; null while I/O goes through.</summary>
    /// <param name="causes">DRBD's words for the causes.</param>
    /// <param name="resource">Name of the DRBD resource.</param>
    /// <param name="missing">Names of the peers that are not connected.</param>
    /// <param name="missingDisks">Those of them that have a disk.</param>
    public static string? Describe(
        IReadOnlyList<string> causes, string resource, IReadOnlyList<string> missing,
        IReadOnlyList<string> missingDisks)
    {
        if (causes.Contains("quorum"))
        {
            return $"I/O waits: too few nodes are connected for a quorum. Bring {Names(missing)} back, or the network to them; never"
                + " resume it by hand, as the others may have gone on without this node";
        }

        if (causes.Contains("no-data"))
        {
            return $"I/O waits: no disk with current data is reachable. Bring {Names(missingDisks)} back; resumed by hand, the writes that"
                + " wait would fail";
        }

        if (causes.Contains("fencing"))
        {
            return $"I/O waits until {Names(missingDisks)} answers or is fenced, which the cluster sees to. If this lasts, restore the"
                + $" network to it or its fence device. Only if it is verified off and I/O still waits: drbdadm resume-io {resource}";
        }

        if (causes.Contains("user"))
        {
            return $"I/O waits: an operator has suspended it. To continue: drbdadm resume-io {resource}";
        }

        return causes.Count == 0 ? null : $"I/O waits ({string.Join(", ", causes)}): see drbdsetup status {resource}";
    }

    private static string Names(IReadOnlyList<string> nodes) =>
        nodes.Count > 0 ? string.Join(", ", nodes) : "the others";
}
