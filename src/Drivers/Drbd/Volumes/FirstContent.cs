using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Writes zeros, a file system or an image to a volume that has no data on either host.</summary>
/// <remarks>
/// It writes beneath DRBD, which keeps both copies Inconsistent until the caller declares this one valid. So nobody
/// gets half an image, and after an interruption it starts again. DRBD holds the disk exclusively, which the tools
/// would refuse: they get a loop device on it.
/// </remarks>
internal sealed class FirstContent(VolumeSpec volume, long sizeMiB)
{
    private static readonly HostTool Losetup = new("losetup", "mount", TimeSpan.FromMinutes(1));
    private static readonly HostTool Blkdiscard = new("blkdiscard", "util-linux", TimeSpan.FromDays(1));
    private static readonly HostTool Mke2fs = new("mke2fs", "e2fsprogs", DrbdParts.ToolTimeout);

    private volatile string? _loop;
    private long _writtenBeforeMiB;

    /// <summary>The value of the attribute "progress:".</summary>
    public string Progress
    {
        get
        {
            var written = _loop is { } loop ? WrittenMiB(loop) - _writtenBeforeMiB : 0;
            var activity = volume.Image is null ? "erasing" : "copying the image";
            return $"{Math.Min(99, 100 * written / sizeMiB)} {activity}";
        }
    }

    /// <summary>Detaches the loop devices of a disk that a killed driver has left.</summary>
    /// <exception cref="ResourceActionException">One of that driver's tools still writes.</exception>
    public static async Task ReleaseAsync(string disk, CancellationToken deadline)
    {
        if (await LoopsAsync() is [_, ..] loops)
        {
            await Losetup.RunAsync(deadline, ["--detach", .. loops]);
            if (await LoopsAsync() is [var busy, ..])
            {
                throw new ResourceActionException($"an earlier attempt is still writing to {busy}");
            }
        }

        async Task<string[]> LoopsAsync() =>
            (await Losetup.RunAsync(deadline, "--list", "--noheadings", "--output=NAME", "--associated", disk))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }

    public async Task WriteAsync(CancellationToken ended)
    {
        var image = volume.Image is null ? null : await DiskImage.ReadAsync(volume.Image, ended);
        if (image?.SizeMiB > sizeMiB)
        {
            throw new ResourceActionException($"{image.Path} needs {image.SizeMiB} MiB, and it has {sizeMiB} MiB");
        }

        if (!File.Exists("/dev/loop-control"))
        {
            await DrbdParts.Modprobe.RunAsync(ended, "loop");
        }

        await ReleaseAsync(volume.Disk, ended);
        var sectorBytes = File.ReadAllText($"{FolderOf(volume.Disk)}/queue/logical_block_size").Trim();
        var loop = (await Losetup.RunAsync(
            ended, "--find", "--show", $"--sizelimit={sizeMiB}M", $"--sector-size={sectorBytes}", volume.Disk)).Trim();
        try
        {
            _writtenBeforeMiB = WrittenMiB(loop);
            _loop = loop;
            await Blkdiscard.RunAsync(ended, "--zeroout", "--force", $"--offset={image?.SizeMiB - 1 ?? 0}M", loop);
            if (image is not null)
            {
                await image.CopyToAsync(loop, ended);
            }
            else if (volume.HasFileSystem)
            {
                await Mke2fs.RunAsync(ended, "-q", "-t", "ext4", "-b", "4096", "-E", "nodiscard", loop);
            }

            using var device = File.OpenHandle(loop, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.FlushToDisk(device);
        }
        finally
        {
            await Losetup.TryRunAsync(CancellationToken.None, "--detach", loop);
        }
    }

    private static string FolderOf(string device) =>
        $"/sys/block/{File.ResolveLinkTarget(device, returnFinalTarget: true)?.Name ?? Path.GetFileName(device)}";

    /// <summary>The seventh number counts the sectors written (Linux, Documentation/block/stat.rst).</summary>
    private static long WrittenMiB(string loop) => long.Parse(
        File.ReadAllText($"{FolderOf(loop)}/stat").Split(' ', StringSplitOptions.RemoveEmptyEntries)[6],
        CultureInfo.InvariantCulture) >> 11;
}
