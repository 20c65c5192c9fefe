namespace Microkernel.Drivers.Multipath.Maps;

/// <summary>The maps that the kernel has, no matter what manages them.</summary>
internal static class KernelMaps
{
    private const string Devices = "/sys/class/block";

    /// <summary>Whether there is any map of a disk with several paths.</summary>
    public static bool Any() => Directory.Exists(Devices) && Directory.EnumerateDirectories(Devices, "dm-*")
        .Select(device => Path.Combine(device, "dm/uuid"))
        .Any(uuid => File.Exists(uuid) && File.ReadAllText(uuid).StartsWith("mpath-", StringComparison.Ordinal));
}
