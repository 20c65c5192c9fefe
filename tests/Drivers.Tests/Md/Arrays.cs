using Google.Protobuf;
using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Tests.Md;

/// <summary>Arrays of the nodes n1, n2 and so on, with disks of 64 MiB.</summary>
internal static class Arrays
{
    public const ulong Sectors = 64 << 11;

    public static ArraySpec Spec(int legs) => new(
        "md0", legs == 2 ? 1u : 5u, new(Enumerable.Range(1, legs).ToDictionary(n => $"n{n}", n => $"/dev/disk{n}")),
        TakesEmptyDisks: true);

    public static Disk Disk(string node, Superblock? superblock = null) => new(node, "", Sectors, superblock);

    /// <summary>Returns the disk of a leg as the record has it.</summary>
    public static Disk Leg(this ArrayRecord record, int slot) =>
        Disk(record.Legs[slot].Node, Superblock.Of(record, slot));

    /// <summary>Returns the record of an array that has been set up, with legs in these states.</summary>
    public static ArrayRecord Record(params LegState[] states)
    {
        var record = Assert.IsType<Verdict.Start>(
            Decide(states.Length, record: null, [.. Spec(states.Length).Legs.Keys.Select(node => Disk(node))])).Record;
        (record.Setup, record.Holder) = (Setup.Unspecified, "n1");
        foreach (var (leg, state) in record.Legs.Zip(states))
        {
            leg.State = state;
        }

        return record;
    }

    public static Verdict Decide(int legs, ArrayRecord? record, params Disk[] disks) =>
        new StartPolicy("array", Spec(legs), disks, ArrayStarter.NewUuid).Decide(record);

    public static ByteString Uuid(byte fill) => ByteString.CopyFrom([.. Enumerable.Repeat(fill, 16)]);
}
