using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Linux;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>
/// Keeps disks with different logical sector sizes out of one pool. DRBD passes a write of 512 bytes on to a disk that
/// takes only 4096, and drops that disk when it refuses.
/// </summary>
internal static class SectorSizes
{
    /// <summary>The attribute from which the other host learns a disk's size, also while this one is off.</summary>
    public static AttributeChange[] Attributes(string pool, string disk) =>
        Of(disk) is { } size ? [new() { Name = NameOf(pool), Value = size, Lasting = true }] : [];

    /// <summary>Says how a disk differs from that of the pool's other host; null if it does not.</summary>
    public static string? Mismatch(ResourceOperation operation, string disk)
    {
        var peer = operation.Nodes.FirstOrDefault(
            node => node.Name != operation.Node && operation.Parameters.Values.ContainsKey($"on.{node.Name}.address"));
        var other = peer?.Attributes.GetValueOrDefault(NameOf(operation.Resource));
        var own = Of(disk);
        return own is null || other is null || own == other
            ? null
            : $"{disk} has sectors of {own} bytes and the disk of {peer!.Name} of {other}, so a write could make DRBD "
                + "drop one copy";
    }

    /// <exception cref="ResourceActionException">The disk differs from that of the other host.</exception>
    public static void RequireEqual(ResourceOperation operation, string disk)
    {
        if (Mismatch(operation, disk) is { } mismatch)
        {
            throw new ResourceActionException(
                Outcome.FailedHere, $"{mismatch}. Name disks with the same LOG-SEC in 'lsblk --topology'");
        }
    }

    private static string NameOf(string pool) => $"sectors:{pool}";

    /// <summary>Asks sysfs, which answers for a dying disk too. A partition has the queue of its disk.</summary>
    private static string? Of(string disk)
    {
        if (SystemCalls.RealPath(disk, 0) is not { } device
            || SystemCalls.RealPath($"/sys/class/block/{Path.GetFileName(device)}", 0) is not { } folder)
        {
            return null;
        }

        string[] files = [$"{folder}/queue/logical_block_size", $"{folder}/../queue/logical_block_size"];
        return files.Where(File.Exists).Select(file => File.ReadAllText(file).Trim()).FirstOrDefault();
    }
}
