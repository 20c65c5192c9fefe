using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>What "qemu-img info" says of an image. One that names other files could copy any of the host.</summary>
/// <param name="Format">In the words of qemu-img(1).</param>
/// <param name="SizeMiB">Of the disk that it holds, rounded up.</param>
/// <param name="Extents">The other files in which a VMDK image has its data.</param>
internal sealed record ImageInfo(string Format, long SizeMiB, IReadOnlyList<ImageInfo.Extent> Extents)
{
    /// <summary>A flat one has no header, so only its length tells whether it is whole.</summary>
    internal sealed record Extent(string File, long BytesMin);

    /// <exception cref="ResourceActionException">It is of another format, or is not complete in itself.</exception>
    public static ImageInfo Read(string path, string json)
    {
        using var document = JsonDocument.Parse(json);
        var info = document.RootElement;
        var format = info.GetProperty("format").GetString()!;
        if (info.TryGetProperty("backing-filename", out var parent))
        {
            throw new ResourceActionException(
                $"{path} has only the changes to {parent}: delete the guest's snapshots, or convert it with qemu-img");
        }

        JsonElement? data = info.TryGetProperty("format-specific", out var more) ? more.GetProperty("data") : null;
        if (format is not ("raw" or "qcow2" or "vhdx" or "vmdk") || data?.TryGetProperty("data-file", out _) == true)
        {
            throw new ResourceActionException(
                $"{path} ({format}) is not a raw, qcow2, VMDK or VHDX image by itself: convert it with qemu-img first");
        }

        if (format == "raw" && path.EndsWith(".vmdk", StringComparison.OrdinalIgnoreCase)
            && !path.EndsWith("-flat.vmdk", StringComparison.OrdinalIgnoreCase))
        {
            throw new ResourceActionException($"{path} is no VMDK image: if it is compressed, unpack it first");
        }

        // The extent that lies in the image's own file has no format.
        var extents = format != "vmdk" ? [] : data!.Value.GetProperty("extents").EnumerateArray()
            .Where(extent => extent.GetProperty("format").GetString() is not "").Select(ExtentOf);
        return new(format, IImage.InMiB(info.GetProperty("virtual-size").GetInt64()), [.. extents]);
    }

    private static Extent ExtentOf(JsonElement json) => new(
        json.GetProperty("filename").GetString()!,
        json.GetProperty("format").GetString() is "FLAT" or "VMFS" ? json.GetProperty("virtual-size").GetInt64() : 0);
}
