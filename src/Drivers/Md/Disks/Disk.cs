namespace Microkernel.Drivers.Md.Disks;

/// <summary>The disk that a node exports, as this host has read it.</summary>
/// <param name="Node">The node that it is declared for.</param>
/// <param name="Path">Its device here, as /dev/sdb.</param>
/// <param name="Sectors">Its size, in sectors of 512 bytes.</param>
/// <param name="Superblock">Null when it has none of the format 1.2.</param>
/// <param name="Content">What else blkid recognizes on it, as "ext4"; null for nothing.</param>
internal sealed record Disk(string Node, string Path, ulong Sectors, Superblock? Superblock, string? Content = null)
{
    /// <summary>Its logical sector size.</summary>
    public int SectorBytes { get; init; } = 512;

    public bool IsEmpty => Superblock is null && Content is null;
}
