using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Replay;

/// <summary>What actions that succeed do to a resource on a node, in a saved history and in a simulation
/// alike.</summary>
internal static class Effects
{
    /// <summary>Returns what is seen after an action; a probe finds the resource stopped.</summary>
    /// <param name="seen">What was seen before.</param>
    /// <param name="kind">The action.</param>
    /// <param name="peer">The other node of a live migration.</param>
    public static ResourceObservation Of(ResourceObservation seen, ActionKind kind, string? peer)
    {
        var ended = seen with { Pending = null, MigratingTo = null };
        var settled = ended with { MayBePromoted = false, MigratedTo = null, Doubtful = false };
        return kind switch
        {
            ActionKind.Probe when seen.State == ObservedState.Unknown => ended with { State = ObservedState.Stopped },
            ActionKind.Start or ActionKind.MigrateFrom =>
                settled with { State = ObservedState.Started, Unfit = null, LeftAt = null },
            ActionKind.Stop => settled with { State = ObservedState.Stopped },
            ActionKind.Promote => settled with { State = ObservedState.Promoted, MayBePromoted = true },
            ActionKind.Demote =>
                ended with { State = seen.HasFailed() ? seen.State : ObservedState.Started, MayBePromoted = false },
            ActionKind.MigrateTo => ended with { State = ObservedState.Started, MigratedTo = peer },
            _ => ended,
        };
    }

    /// <summary>Tells whether the resource is active there, also in part.</summary>
    public static bool IsActive(this ResourceObservation seen) =>
        seen.State is not (ObservedState.Unknown or ObservedState.Stopped)
            || seen.Pending is not (null or ActionKind.Probe);

    /// <summary>Tells whether a failure has not been recovered from.</summary>
    public static bool HasFailed(this ResourceObservation seen) =>
        seen.State is ObservedState.Failed or ObservedState.StopFailed;
}
