using Microkernel.Model;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Placing;

/// <summary>
/// A primary that has failed is the last choice for the role: it may come back without its data, and wipe its replicas.
/// That is a score and not a ban, so it is promoted if no replica can be, or if what needs the role can run only there.
/// </summary>
internal static class FailedPrimary
{
    /// <summary>Outweighs the locations and the stickiness of what follows the role, even those of INFINITY.</summary>
    public const int Score = -1000 * Scores.Infinity;

    /// <summary>By this score or more, a service that elects its own primary, as Patroni does, names it.</summary>
    private const int Elected = Scores.Infinity - 1;

    /// <summary>Returns whether the copy on a node is the last choice.</summary>
    /// <remarks>
    /// That begins with the plan after its demotion. PAF repairs a crashed primary, so that it can be demoted at all,
    /// only if the notification before the demotion lists it as to be promoted.
    /// </remarks>
    public static bool IsOn(ClusterState state, Instance instance, int node, int reportedScore) =>
        reportedScore < Elected && !instance.Promoted.Has(node)
        && instance.Declared.TopLevel.Members.Select(member => state.TiedTo(instance, member)[0])
            .Any(member => member.RecordedOn.Has(node) && member.On(node).YieldsRole);
}
