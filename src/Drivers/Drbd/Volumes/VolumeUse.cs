using Microkernel.Driver;
using Microkernel.Linux;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>How full the file system on a volume is, as df(1) counts: what is reserved for root is not free.</summary>
internal sealed record VolumeUse(long UsedBytes, long FreeBytes, InodeUse Inodes = default)
{
    private const int WarnsAtPercent = 95;

    public int Percent => (int)Math.Ceiling(100.0 * UsedBytes / Math.Max(UsedBytes + FreeBytes, 1));

    private string? Shortage => this switch
    {
        { Percent: >= WarnsAtPercent, FreeBytes: 0 } => "is full",
        { Inodes.IsExhausted: true } => "has no inode left for another file",
        { Percent: >= WarnsAtPercent } => $"is {Percent} % full",
        _ when Inodes.Free * 100 < Inodes.Count * (100 - WarnsAtPercent) => "has few inodes left for new files",
        _ => null,
    };

    /// <summary>Reads it from memory, so suspended I/O does not hold it up. Null unless it is mounted here.</summary>
    public static VolumeUse? Of(string device)
    {
        try
        {
            return MountEvents.PointsOf(device).Select(point => new DriveInfo(point))
                .Select(drive => new VolumeUse(
                    drive.TotalSize - drive.TotalFreeSpace, drive.AvailableFreeSpace, InodeUse.At(drive.Name)))
                .FirstOrDefault();
        }
        catch (IOException)
        {
            return null;
        }
    }

    public ResourceProblem? ProblemOf(VolumeSpec volume) => Shortage is null
        ? null
        : new(
            "MK-VOLUME-FULL", $"The file system on {volume.Name} {Shortage}.",
            $"Delete files, or let it grow: mkctl set {volume.Name} size={volume.SizeMiB * 3 / 2}M")
        { IsCritical = FreeBytes == 0 || Inodes.IsExhausted };
}
