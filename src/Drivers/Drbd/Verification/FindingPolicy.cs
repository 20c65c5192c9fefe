using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Verification;

/// <summary>Decides what follows from copies that differ. Pure.</summary>
internal static class FindingPolicy
{
    public const string Code = "MK-DRBD-MISMATCH";

    /// <summary>Returns the finding after a look at the kernel.</summary>
    /// <param name="known">The finding so far.</param>
    /// <param name="state">What the kernel reports.</param>
    /// <param name="isRechecked">Whether a new comparison has run without an interruption. A power cut can lose
    /// DRBD's marks, so their absence alone does not clear a suspect copy.</param>
    public static Finding Next(Finding known, DrbdState state, bool isRechecked) => known switch
    {
        Finding.None when state.CopiesDiffer => state.IsPrimary ? Finding.Trusted : Finding.Suspect,
        Finding.Trusted when state.IsInSync => Finding.None,
        Finding.Suspect when state.IsPrimary || StandsInForAPeer(state) => Finding.Promoted,
        Finding.Suspect when state.IsInSync && isRechecked => Finding.None,
        _ => known,
    };

    /// <summary>A suspect copy never takes over beside a current one, and otherwise only if it need not wait.</summary>
    public static bool ForbidsPromotion(Finding finding, DrbdState state, bool waits) =>
        finding == Finding.Suspect && (waits || state.Replications.Any(peer => peer.IsCurrent));

    /// <summary>Returns why this copy must not be overwritten with that of a node now; null if it may.</summary>
    public static string? AgainstOverwriting(DrbdResource resource, DrbdState state, string keep)
    {
        var kept = state.Replications.Where(peer => resource.PeerName(peer.Peer) == keep).ToList();
        return state switch
        {
            { IsPrimary: true } =>
                $"the copy on {resource.Node} is in use: stop what uses {resource.Name}, and demote it first",
            { IsComparing: true } => "the comparison is still running: repeat the command when it has ended",
            _ when kept.Count == 0 || !kept.TrueForAll(peer => peer.IsCurrent) =>
                $"{resource.Node} is not connected to a complete copy on {keep}",
            _ => null,
        };
    }

    public static ResourceProblem? ProblemOf(Finding finding, string resource, string node)
    {
        var repair = $"mkctl drbd repair {resource.Split(':')[0]} --keep";
        return finding switch
        {
            Finding.None => null,
            Finding.Promoted => new(
                Code, $"{resource} took over on {node} while its copies differed, so its data may be damaged.",
                $"Check the data or restore it from a backup, then confirm it: {repair} {node}")
            { IsCritical = true },
            Finding.Trusted => new(
                Code, $"The copies of {resource} differ. The copy on {node} was in use when that was found.",
                $"If its data is right, overwrite the other copy: {repair} {node}")
            { IsCritical = true },
            _ => new(
                Code, $"The copies of {resource} differ. The copy on {node} may be the damaged one.",
                $"Check both disks, then name the copy that is right: {repair} NODE")
            { IsCritical = true },
        };
    }

    /// <summary>Whether this copy serves a primary that has lost its disk, or is copied over the trusted one.</summary>
    private static bool StandsInForAPeer(DrbdState state)
    {
        var servesPrimary = state.Connections.Any(peer => peer.PeerRole == "Primary")
            && state.Replications.Any(peer => peer is { PeerDisk: "Diskless" or "Failed", IsClient: false });
        var isSource = state.Replications.Any(peer => peer.State == "SyncSource");
        return state.IsUpToDate && !state.Replications.Any(peer => peer.IsCurrent) && (servesPrimary || isSource);
    }
}
