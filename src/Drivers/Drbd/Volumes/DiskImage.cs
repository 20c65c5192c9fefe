using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A disk image on this host.</summary>
/// <param name="Path">Where it is.</param>
/// <param name="Format">In the words of qemu-img(1).</param>
/// <param name="SizeMiB">Of the disk that it holds, rounded up.</param>
internal sealed record DiskImage(string Path, string Format, long SizeMiB) : IImage
{
    private static readonly HostTool QemuImg = new("qemu-img", "qemu-utils", TimeSpan.FromDays(1))
    {
        EndsWithDriver = true,
    };

    public long DataMiB => new FileInfo(Path).Length >> 20;

    /// <summary>Checks an image. A backup that it belongs to is pinned first.</summary>
    public static async Task<DiskImage> ReadAsync(string path, CancellationToken deadline)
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

        var image = File.Exists(path)
            ? Read(path, await QemuImg.RunAsync(deadline, "info", "--output=json", path))
            : throw new ResourceActionException($"there is no file {path}");
        return await image.IsWholeAsync(deadline)
            ? image
            : throw new ResourceActionException($"{path} is damaged or cut short: see 'qemu-img check'");
    }

    /// <summary>Compares an image of a backup with its hash. That reads all of it.</summary>
    public async Task RequireHashAsync(CancellationToken deadline)
    {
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
        const int LeakedClusters = 3;
        var file = new FileInfo(Path);
        if (!IsOfBackup(file))
        {
            // In an image that a guest has run on, leaked clusters only waste space.
            return Format != "qcow2"
                || (await QemuImg.TryRunAsync(deadline, "check", Path)).ExitCode is 0 or LeakedClusters;
        }

        // A backup is written once, so its leaked clusters are lost data. Without its header it would pass as raw.
        var check = await QemuImg.TryRunAsync(deadline, "check", "-f", "qcow2", "--output=json", Path);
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

    private static bool HasOnlyExtentsIn(string path, JsonElement info) =>
        info.TryGetProperty("format-specific", out var more) && more.GetProperty("data").GetProperty("extents")
            .EnumerateArray().All(extent => extent.GetProperty("filename").GetString() == path);

    /// <summary>Reads a description. An image that names other files could copy any file of the host.</summary>
    public static DiskImage Read(string path, string json)
    {
        using var document = JsonDocument.Parse(json);
        var info = document.RootElement;
        var format = info.GetProperty("format").GetString()!;
        var isKnown = format is "raw" or "qcow2" or "vhdx" || (format == "vmdk" && HasOnlyExtentsIn(path, info));
        if (!isKnown || info.TryGetProperty("backing-filename", out _)
            || (info.TryGetProperty("format-specific", out var more)
                && more.GetProperty("data").TryGetProperty("data-file", out _)))
        {
            throw new ResourceActionException(
                $"{path} ({format}) is not a raw, qcow2, VMDK or VHDX image in a single file: convert it with qemu-img first");
        }

        return new DiskImage(path, format, (info.GetProperty("virtual-size").GetInt64() + (1 << 20) - 1) >> 20);
    }

    /// <summary>Unlike "none", the cache mode "directsync" needs no flush whose failure could go unnoticed.</summary>
    public Task CopyToZeroedAsync(string device, CancellationToken deadline) => QemuImg.RunAsync(
        deadline, "convert", "-n", "--target-is-zero", "-t", "directsync", "-f", Format, "-O", "raw", Path, device);

    /// <summary>qemu-img calls any unknown file raw. A disk for UEFI has this signature too.</summary>
    public async Task RequireBootSectorAsync(CancellationToken deadline)
    {
        var sector = System.IO.Path.GetTempFileName();
        try
        {
            await QemuImg.RunAsync(deadline, "dd", "-f", Format, "bs=512", "count=1", $"if={Path}", $"of={sector}");
            if (await File.ReadAllBytesAsync(sector, deadline) is not [.., 0x55, 0xAA])
            {
                throw new ResourceActionException($"{Path} has no boot sector: if it is compressed, unpack it first");
            }
        }
        finally
        {
            File.Delete(sector);
        }
    }
}
