using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>
/// Writes the images of a backup, and reads them back. qemu-img ignores a flush that fails while it closes a file, and
/// the kernel reports that error only once, so a later sync succeeds.
/// </summary>
internal static class BackupImage
{
    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromDays(30)) { EndsWithDriver = true };
    private static readonly HostTool Sync = new("sync", "coreutils", BackupRun.StallTimeout);
    private static readonly HostTool Dd = new("dd", "coreutils", BackupRun.StallTimeout);

    /// <summary>Each compressed cluster is a write of its own, so they are as large as qcow2 allows.</summary>
    private static readonly string[] Compression = ["-c", "-o", "compression_type=zstd,cluster_size=2M"];

    /// <summary>Flushes each write. Unlike "directsync", this also works on a target without O_DIRECT.</summary>
    public static async Task CopyAsync(
        string from, string to, bool compresses, string progressFile, CancellationToken ended)
    {
        // Zeros that fill less than a cluster of qcow2 would only split one write into several.
        string[] convert = ["convert", "-p", "-t", "writethrough", "-S", "64k", "-f", "raw", "-O", "qcow2"];
        var result = await RunAsync(progressFile, [.. convert, .. compresses ? Compression : [], from, to], ended);
        if (result.ExitCode != 0)
        {
            throw new ResourceActionException(result.Output.Split('\n')[0] is [_, ..] words ? words : result.Ending);
        }
    }

    /// <summary>Drops an image from the host's cache, and compares what the target has with its source.</summary>
    public static async Task ReadBackAsync(string from, string image, string progressFile, CancellationToken ended)
    {
        await Sync.RunAsync(ended, image);
        await Dd.RunAsync(ended, $"if={image}", "iflag=nocache", "count=0");
        string[][] steps =
            [["check", "-q", "-f", "qcow2", image], ["compare", "-p", "-f", "raw", "-F", "qcow2", from, image]];
        foreach (var step in steps)
        {
            if (await RunAsync(progressFile, step, ended) is { ExitCode: not 0 } failed)
            {
                throw new ResourceActionException(
                    $"{Path.GetFileName(image)} cannot be read back as it was written: qemu-img {step[0]}"
                    + $" {failed.Ending} {failed.Output.Split('\n')[0]}".TrimEnd());
            }
        }
    }

    /// <summary>qemu-img appends "(43.01/100%)" for each percent.</summary>
    public static int PercentIn(string progressFile) =>
        int.TryParse(File.ReadAllText(progressFile).Split('(')[^1].Split('.')[0], out var percent) ? percent : 0;

    private static Task<ToolResult> RunAsync(string progressFile, string[] arguments, CancellationToken ended) =>
        Shell.TryRunAsync(ended, ["-c", "exec qemu-img \"$@\" >\"$0\"", progressFile, .. arguments]);
}
