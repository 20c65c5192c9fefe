using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A disk image on this host.</summary>
/// <param name="Path">Where it is.</param>
/// <param name="Format">In the words of qemu-img(1).</param>
/// <param name="SizeMiB">Of the disk that it holds, rounded up.</param>
internal sealed record DiskImage(string Path, string Format, long SizeMiB) : IImage
{
    public long DataMiB { get; private init; }

    /// <summary>Checks an image. A backup that it belongs to is pinned first.</summary>
    public static async Task<DiskImage> ReadAsync(string path, CancellationToken deadline, bool isRaw = false)
    {
        if (new FileInfo(path) is { Exists: true } file && IsOfBackup(file))
        {
            BackupFiles.TryPin(file.DirectoryName!);
            RequireLength(file);
            if (File.Exists(path + BackupFiles.Damaged))
            {
                throw Changed(path);
            }
        }

        string[] format = isRaw ? ["-f", "raw"] : [];
        var info = File.Exists(path)
            ? ImageInfo.Read(path, await QemuImg.Tool.RunAsync(deadline, ["info", "--output=json", .. format, path]))
            : throw new ResourceActionException($"there is no file {path}");
        // A block device has no length.
        var bytes = BackupFiles.LengthOf(path) + info.Extents.Sum(extent => BytesOf(extent, path));
        var image = new DiskImage(path, info.Format, info.SizeMiB) { DataMiB = bytes > 0 ? bytes >> 20 : info.SizeMiB };
        return await image.IsWholeAsync(deadline)
            ? image
            : throw new ResourceActionException($"{path} is damaged or cut short: see 'qemu-img check'");
    }

    /// <summary>Compares an image of a backup with its hash, and looks for all blocks of a VMDK image.</summary>
    public async Task RequireHashAsync(CancellationToken deadline)
    {
        if (Format == "vmdk")
        {
            await QemuImg.RequireWholeAsync(Path, Path, Format, deadline);
        }

        var file = new FileInfo(Path);
        if (IsOfBackup(file) && BackupFiles.HashesIn(file.DirectoryName!).TryGetValue(file.Name, out var written)
            && await BackupFiles.HashAsync(Path, deadline) != written)
        {
            BackupFiles.MarkDamaged(Path);
            throw Changed(Path);
        }
    }

    private static ResourceActionException Changed(string path) =>
        new($"{path} has changed since its backup: restore another one, or repair it and remove its .damaged file");

    /// <summary>What a qcow2 image has lost would be copied as zeros.</summary>
    private async Task<bool> IsWholeAsync(CancellationToken deadline)
    {
        var file = new FileInfo(Path);
        if (!IsOfBackup(file))
        {
            // A VMDK image takes too long for a question, and is checked before its copy.
            await (Format == "qcow2" ? QemuImg.RequireWholeAsync(Path, Path, Format, deadline) : Task.CompletedTask);
            return true;
        }

        // A backup is written once, so its leaked clusters are lost data. Without its header it would pass as raw.
        var check = await QemuImg.Tool.TryRunAsync(deadline, "check", "-f", "qcow2", "--output=json", Path);
        if (check.ExitCode != 0)
        {
            return false;
        }

        // The check accepts a file that ends within its last cluster, as an image without data does.
        using var found = JsonDocument.Parse(check.StandardOutput);
        return !found.RootElement.TryGetProperty("allocated-clusters", out _)
            || found.RootElement.TryGetProperty("compressed-clusters", out _)
            || BackupFiles.LengthOf(Path) >= found.RootElement.GetProperty("image-end-offset").GetInt64();
    }

    /// <summary>Nothing in a compressed image says where its last cluster ends.</summary>
    private static void RequireLength(FileInfo image)
    {
        var bytes = BackupFiles.LengthOf(image.FullName);
        if (BackupFiles.LengthsIn(image.DirectoryName!).TryGetValue(image.Name, out var written) && bytes != written)
        {
            throw new ResourceActionException(
                $"{image.FullName} is damaged or cut short: it has {bytes} bytes, and its backup wrote {written}");
        }
    }

    private static bool IsOfBackup(FileInfo image) =>
        image.Extension == ".qcow2" && File.Exists($"{image.DirectoryName}/{BackupFiles.Manifest}");

    /// <summary>What a flat extent has lost would be copied as zeros.</summary>
    private static long BytesOf(ImageInfo.Extent extent, string descriptor)
    {
        var (file, folder) = (SystemCalls.RealPath(extent.File, 0), System.IO.Path.GetDirectoryName(descriptor)!);
        if (file is null || System.IO.Path.GetDirectoryName(file) != SystemCalls.RealPath(folder, 0))
        {
            throw new ResourceActionException($"{descriptor} has its data in {extent.File}, outside of its directory");
        }

        var bytes = new FileInfo(file).Length;
        return bytes >= Math.Max(1, extent.BytesMin)
            ? bytes
            : throw new ResourceActionException($"{file} is cut short: it has {bytes} of {extent.BytesMin} bytes");
    }

    public Task CopyToZeroedAsync(string device, CancellationToken deadline) =>
        QemuImg.CopyToZeroedAsync(Path, Format, device, deadline);

    public Task RequireBootSectorAsync(CancellationToken deadline) =>
        QemuImg.RequireBootSectorAsync(Path, Path, Format, deadline);
}
