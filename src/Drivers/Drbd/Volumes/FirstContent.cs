using System.Globalization;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Writes zeros, and then a file system or an image, to a new volume that is primary here.</summary>
/// <remarks>DRBD has each host erase its own copy, so only the content crosses the network.</remarks>
internal sealed class FirstContent(VolumeSpec volume, IImage? image, long sizeMiB)
{
    private static readonly HostTool Mke2fs = new("mke2fs", "e2fsprogs", DrbdParts.ToolTimeout);

    public bool IsErased { get; set; }

    /// <exception cref="ResourceActionException">The image cannot be used.</exception>
    public static async Task<FirstContent> PrepareAsync(VolumeSpec volume, long sizeMiB, CancellationToken ended)
    {
        var image = volume.Image is null ? null : await IImage.ReadAsync(volume.Image, volume.IsImageRaw, ended);
        await (image?.RequireHashAsync(ended) ?? Task.CompletedTask);
        return image?.SizeMiB > sizeMiB
            ? throw new ResourceActionException($"{image.Path} needs {image.SizeMiB} MiB, and it has {sizeMiB} MiB")
            : new(volume, image, sizeMiB);
    }

    public async Task WriteAsync(string device, Action<string> progress, CancellationToken ended)
    {
        if (!IsErased)
        {
            await Eraser.EraseAsync(device, sizeMiB, progress, ended);
        }

        if (image is not null)
        {
            await CopyAsync(image, device, progress, ended);
        }
        else if (volume.HasFileSystem)
        {
            await Mke2fs.RunAsync(ended, "-q", "-t", "ext4", "-b", "4096", "-E", "nodiscard,lazy_journal_init", device);
        }
    }

    private static async Task CopyAsync(IImage from, string device, Action<string> progress, CancellationToken ended)
    {
        var (beforeMiB, fileMiB) = (WrittenMiB(device), 1 + from.DataMiB);
        var copy = from.CopyToZeroedAsync(device, ended);
        do
        {
            progress($"{Math.Min(99, 100 * (WrittenMiB(device) - beforeMiB) / fileMiB)} copying the image");
        }
        while (await Task.WhenAny(copy, Task.Delay(TimeSpan.FromSeconds(1), CancellationToken.None)) != copy);

        await copy;
    }

    /// <summary>The seventh number counts the sectors written (Linux, Documentation/block/stat.rst).</summary>
    private static long WrittenMiB(string device) => long.Parse(
        File.ReadAllText($"/sys/block/{Path.GetFileName(device)}/stat")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[6],
        CultureInfo.InvariantCulture) >> 11;
}
