using Google.Protobuf;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md.Policy;

/// <summary>Decides whether a disk may be put into the free slot of an array that runs. Pure.</summary>
internal static class ReturnPolicy
{
    /// <summary>Returns why the disk is not used; null when it is.</summary>
    /// <param name="record">The record now.</param>
    /// <param name="slot">The free slot.</param>
    /// <param name="disk">The disk that is declared for it.</param>
    /// <param name="spec">What is declared.</param>
    /// <param name="sectorBytes">The logical sector size of the array.</param>
    public static string? Objection(ArrayRecord record, int slot, Disk disk, ArraySpec spec, int sectorBytes)
    {
        var needed = record.Legs[slot].DataOffset + record.LegSectors;
        if (disk.Sectors < needed)
        {
            return $"its disk has {disk.Sectors * 512} bytes, and needs {needed * 512}";
        }

        // At each start the array takes the largest sector of its legs; file systems and partition tables depend on it.
        if (disk.SectorBytes != sectorBytes && !Is(record, slot, disk))
        {
            return $"its disk has sectors of {disk.SectorBytes} bytes, and needs the array's {sectorBytes}";
        }

        if (disk.IsEmpty)
        {
            return spec.TakesEmptyDisks ? null : "its disk is empty, and is used only with initialize=if-empty";
        }

        var content = disk.Superblock is { } own ? WorthKeeping(record, slot, own) : disk.Content;
        return content is null ? null : $"its disk holds {content}; it is overwritten only after wipefs --all";
    }

    /// <summary>Returns the record to store before the disk is written to.</summary>
    /// <param name="record">The record now.</param>
    /// <param name="slot">The free slot.</param>
    /// <param name="disk">A disk to which there is no objection.</param>
    /// <param name="newUuid">For a disk that was not this leg before.</param>
    public static ArrayRecord Admit(ArrayRecord record, int slot, Disk disk, ByteString newUuid)
    {
        var next = record.Next();
        var (leg, isSame) = (next.Legs[slot], Is(record, slot, disk));
        leg.State = isSame && leg.IsInBitmap() ? LegState.CatchingUp : LegState.Empty;
        (leg.Node, leg.Uuid) = (disk.Node, isSame ? leg.Uuid : newUuid);
        return next;
    }

    /// <summary>Whether a disk is the leg that the record has in a slot.</summary>
    public static bool Is(ArrayRecord record, int slot, Disk disk) =>
        disk.Superblock is { } own && own.ArrayUuid == record.Uuid && own.LegUuid == record.Legs[slot].Uuid;

    /// <summary>Returns what a disk with a superblock has that the array may lack; null for nothing.</summary>
    private static string? WorthKeeping(ArrayRecord record, int slot, Superblock own)
    {
        var leg = record.Legs[slot];
        var isKnown = own.LegUuid == leg.Uuid;
        // The record has a random UUID for a leg that was away when it was made, or whose first rebuild did not begin.
        var fitsSlot = leg.State == LegState.Empty && own.IsClaimed && own.Number == slot;
        if (own.ArrayUuid != record.Uuid || !(isKnown || fitsSlot))
        {
            return "another leg";
        }

        if (fitsSlot && own.Slot is null)
        {
            return null;
        }

        var current = record.Slots(LegState.Current);
        if (own.IsClaimed && (isKnown ? own.HasDiverged(record, current) : own.RanWithout(current)))
        {
            return "writes that the array lacks";
        }

        return own.IsAhead(record) ? "data that were used outside of the cluster" : null;
    }
}
