using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A disk that a guest's driver serves, for a snapshot or a clone.</summary>
internal sealed record ExportedImage(string Path, string Address, long SizeMiB) : IImage
{
    public long DataMiB => SizeMiB;

    /// <exception cref="ResourceActionException">It is no longer served.</exception>
    public static ExportedImage Read(string path) =>
        File.Exists(path) && File.ReadAllText(path).Split(' ', 2) is [var bytes, var address]
            ? new(path, address, IImage.InMiB(long.Parse(bytes, CultureInfo.InvariantCulture)))
            : throw new ResourceActionException("the guest's disks are no longer served as they were; destroy it");

    /// <summary>The guest's driver tells whether it has served the same moment to the end.</summary>
    public Task RequireHashAsync(CancellationToken deadline) => Task.CompletedTask;

    public Task CopyToZeroedAsync(string device, CancellationToken deadline) =>
        QemuImg.CopyToZeroedAsync(Address, "raw", device, deadline);
}
