using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>How full the file system on a volume is, as df(1) counts: what is reserved for root is not free.</summary>
internal sealed record VolumeUse(long UsedBytes, long FreeBytes)
{
    private const int WarnsAtPercent = 95;

    public int Percent => (int)Math.Ceiling(100.0 * UsedBytes / Math.Max(UsedBytes + FreeBytes, 1));

    /// <summary>Reads it from memory, so suspended I/O does not hold it up. Null unless it is mounted here.</summary>
    public static VolumeUse? Of(string device)
    {
        try
        {
            return MountEvents.PointsOf(device).Select(point => new DriveInfo(point))
                .Select(drive => new VolumeUse(drive.TotalSize - drive.TotalFreeSpace, drive.AvailableFreeSpace))
                .FirstOrDefault();
        }
        catch (IOException)
        {
            return null;
        }
    }

    public ResourceProblem? ProblemOf(VolumeSpec volume) => Percent < WarnsAtPercent
        ? null
        : new(
            "MK-VOLUME-FULL",
            $"The file system on {volume.Name} is {(FreeBytes == 0 ? "full" : $"{Percent} % full")}.",
            $"Delete files, or let it grow: mkctl set {volume.Name} size={volume.SizeMiB * 3 / 2}M")
        { IsCritical = FreeBytes == 0 };
}
