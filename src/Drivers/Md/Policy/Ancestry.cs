using Microkernel.Drivers.Md.Disks;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Policy;

/// <summary>Tells a leg that is merely old from one that has writes of its own. Pure.</summary>
/// <remarks>
/// Before a write is acknowledged without a leg, the superblocks of all others say so. A leg's data are therefore an
/// ancestor of those of each leg that its superblock lists. Counts of events cannot tell that: they rise on both
/// sides of a split.
/// </remarks>
internal static class Ancestry
{
    /// <summary>Whether a leg of the cluster was in use without the leg in one of these slots.</summary>
    public static bool RanWithout(this Superblock leg, IEnumerable<int> slots) =>
        leg.Slot is not null && slots.Any(slot => !leg.Roles.Contains((ushort)slot));

    /// <summary>Whether a leg of the record may have writes that the legs in these slots lack.</summary>
    public static bool HasDiverged(this Superblock leg, ArrayRecord record, IEnumerable<int> slots) =>
        leg.RanWithout(slots) && leg.Events >= record.MergedGeneration;

    /// <summary>Whether a leg was in use after the record was written: by mdadm, or under a later record.</summary>
    public static bool IsAhead(this Superblock leg, ArrayRecord record) =>
        !leg.IsClaimed || leg.Events > record.Generation;
}
