using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Runs qemu-img(1).</summary>
internal static class QemuImg
{
    public static HostTool Tool { get; } = new("qemu-img", "qemu-utils", TimeSpan.FromDays(1))
    {
        EndsWithDriver = true,
    };

    /// <summary>Unlike "none", the cache mode "directsync" needs no flush whose failure could go unnoticed.</summary>
    public static Task CopyToZeroedAsync(string image, string format, string device, CancellationToken deadline) =>
        Tool.RunAsync(
            deadline,
            ["convert", "-n", "--target-is-zero", "-t", "directsync", "-f", format, "-O", "raw", image, device]);

    /// <summary>What an image has lost would be copied as zeros. Leaked clusters only waste space.</summary>
    public static async Task RequireWholeAsync(string path, string image, string format, CancellationToken deadline)
    {
        const int LeakedClusters = 3;
        if (format is "qcow2" or "vmdk"
            && (await Tool.TryRunAsync(deadline, "check", "-f", format, image)).ExitCode is not (0 or LeakedClusters))
        {
            throw new ResourceActionException($"{path} is damaged or cut short: see 'qemu-img check'");
        }
    }

    /// <summary>qemu-img calls any unknown file raw. A disk for UEFI has this signature too.</summary>
    public static async Task RequireBootSectorAsync(string path, string image, string format, CancellationToken ended)
    {
        var sector = Path.GetTempFileName();
        try
        {
            await Tool.RunAsync(ended, "dd", "-f", format, "bs=512", "count=1", $"if={image}", $"of={sector}");
            if (await File.ReadAllBytesAsync(sector, ended) is not [.., 0x55, 0xAA])
            {
                throw new ResourceActionException($"{path} has no boot sector: if it is compressed, unpack it first");
            }
        }
        finally
        {
            File.Delete(sector);
        }
    }
}
