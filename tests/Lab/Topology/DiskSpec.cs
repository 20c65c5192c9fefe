namespace Microkernel.EndToEnd.Topology;

/// <summary>Describes a disk of a virtual machine.</summary>
/// <param name="Name">Its serial number, at most 20 characters: it is <see cref="Path"/> on the machine.</param>
/// <param name="SizeMiB">Its size; it takes no space until it is written to.</param>
public sealed record DiskSpec(string Name, int SizeMiB)
{
    /// <summary>Gets whether all machines that have a disk of this name have the same one.</summary>
    public bool IsShared { get; init; }

    /// <summary>Gets the path of the disk on its machine.</summary>
    public string Path => $"/dev/disk/by-id/virtio-{Name}";

    /// <summary>Gets the size of its logical sectors.</summary>
    public int SectorBytes { get; init; } = 512;
}
