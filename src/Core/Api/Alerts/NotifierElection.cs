using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;

namespace Microkernel.Api.Alerts;

/// <summary>Chooses the one node that sends notifications for a set of connected nodes. Pure.</summary>
internal static class NotifierElection
{
    /// <summary>The leader, or the first online node with a notify driver; null when none has one.</summary>
    public static string? WithQuorum(ClusterSnapshot snapshot, string leader) =>
        AlertProblems.Senders(snapshot).OrderBy(node => node != leader).FirstOrDefault();

    /// <summary>Whether no node before this one, by name, is heard and had a notify driver.</summary>
    public static bool IsFirstWithoutQuorum(ClusterSnapshot snapshot, string self, Func<string, bool> isHeard) =>
        !Before(snapshot, self).Any(isHeard);

    /// <summary>The nodes before this one, by name, that had a notify driver.</summary>
    public static IEnumerable<string> Before(ClusterSnapshot snapshot, string self) =>
        AlertProblems.Senders(snapshot).Where(node => string.CompareOrdinal(node, self) < 0);
}
