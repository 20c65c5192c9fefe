using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Writes and checks the images of a backup. qemu-img ignores a flush that fails while it closes a file, and the kernel
/// reports that error only once, so a later sync succeeds.
/// </summary>
internal static class BackupImage
{
    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromDays(30));
    private static readonly HostTool Dd = new("dd", "coreutils", BackupRun.StallTimeout);
    private static readonly HostTool QemuImg = new("qemu-img", "qemu-utils", BackupRun.StallTimeout);

    /// <summary>Flushes each write. Unlike "directsync", this also works on a target without O_DIRECT.</summary>
    public static async Task CopyAsync(
        string from, string format, string to, string progressFile, CancellationToken ended)
    {
        // Zeros that fill less than a cluster of qcow2 would only split one write into several.
        const string Convert = "exec qemu-img convert -p -t writethrough -S 64k -f raw -O \"$@\" >\"$0\"";
        if (await Shell.TryRunAsync(ended, "-c", Convert, progressFile, format, from, to) is { ExitCode: not 0 } failed)
        {
            throw new ResourceActionException(failed.Output.Split('\n')[0] is [_, ..] words ? words : failed.Ending);
        }
    }

    /// <summary>Reads the header and the tables from the target, after dropping them from the host's cache.</summary>
    public static async Task CheckAsync(string image, CancellationToken ended)
    {
        await Dd.RunAsync(ended, $"if={image}", "iflag=nocache", "count=0");
        if (await QemuImg.TryRunAsync(ended, "check", "-f", "qcow2", image) is { ExitCode: not 0 } failed)
        {
            throw new ResourceActionException(
                $"the target has not stored {Path.GetFileName(image)} correctly: qemu-img check {failed.Ending}");
        }
    }
}
