using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>Keeps a manifest from giving a guest the disks that a revert has taken from it. Pure.</summary>
internal static class RevertedGuests
{
    /// <summary>Returns why a manifest from before a revert must not be applied; null if it is none.</summary>
    /// <param name="wanted">It has a revision if it is an edit of the guest as it is now.</param>
    /// <param name="stored">Null for a new guest.</param>
    public static string? AgainstManifest(Object wanted, Object? stored)
    {
        if (wanted.Metadata?.Revision > 0 || wanted.Resource is null || stored?.Resource?.Agent != Defaults.GuestAgent)
        {
            return null;
        }

        var declared = GuestVolumes.Of(wanted);
        var present = GuestVolumes.Of(stored);
        var swaps = declared.Except(present).Join(
            present.Except(declared), GuestVolumes.OriginalOf, GuestVolumes.OriginalOf,
            (named, used) => $"it names {named}, but after a revert {stored.Name()} uses {used}. "
                + "Export its manifest again. To change its disks on purpose, use 'mkctl set'");
        return swaps.FirstOrDefault();
    }
}
