using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A disk in an OVA file, whose path treats that file as a directory.</summary>
internal sealed partial record ArchivedImage(string Path, long Offset, long Bytes, ImageInfo Info) : IImage
{
    private static readonly HostTool Bash = new("bash", "bash", TimeSpan.FromDays(1)) { EndsWithDriver = true };

    public long SizeMiB => Info.SizeMiB;

    public long DataMiB => SizeMiB;

    private string Archive => System.IO.Path.GetDirectoryName(Path)!;

    /// <summary>The name by which qemu-img reads that range of the archive.</summary>
    private string Address => "json:" + new JsonObject
    {
        ["file"] = new JsonObject
        {
            ["driver"] = "raw",
            ["offset"] = Offset,
            // QEMU takes whole sectors, to which tar pads each file with zeros.
            ["size"] = (Bytes + 511) / 512 * 512,
            ["file"] = new JsonObject { ["driver"] = "file", ["filename"] = Archive },
        },
    }.ToJsonString();

    /// <exception cref="ResourceActionException">There is no such disk, or it cannot be used.</exception>
    public static async Task<ArchivedImage> ReadAsync(string path, CancellationToken deadline)
    {
        using var archive = new OvaFile(System.IO.Path.GetDirectoryName(path)!);
        var entry = archive.Find(System.IO.Path.GetFileName(path));
        var image = new ArchivedImage(path, entry.DataOffset, entry.Length, new("raw", 0, []));
        var info = ImageInfo.Read(path, await QemuImg.Tool.RunAsync(deadline, "info", "--output=json", image.Address));
        return info.Extents.Count == 0
            ? image with { Info = info }
            : throw new ResourceActionException($"{path} has its data in other files: unpack the archive with tar");
    }

    /// <summary>Compares it with its line in the archive's manifest, if that has one.</summary>
    public async Task RequireHashAsync(CancellationToken deadline)
    {
        using var archive = new OvaFile(Archive);
        var line = ManifestLine().Matches(archive.ReadText(".mf") ?? "")
            .FirstOrDefault(one => one.Groups["file"].Value == System.IO.Path.GetFileName(Path));
        const string Script = """
            set -o pipefail
            dd if="$0" skip="$1" count="$2" bs=1M iflag=skip_bytes,count_bytes status=none | "sha$3sum"
            """;
        if (line is not null
            && !(await Bash.RunAsync(deadline, "-c", Script, Archive, $"{Offset}", $"{Bytes}", $"{line.Groups["sha"]}"))
                .StartsWith($"{line.Groups["hash"]} ", StringComparison.OrdinalIgnoreCase))
        {
            throw new ResourceActionException($"{Path} differs from its checksum: copy or export the archive again");
        }

        await QemuImg.RequireWholeAsync(Path, Address, Info.Format, deadline);
    }

    public Task RequireBootSectorAsync(CancellationToken deadline) =>
        QemuImg.RequireBootSectorAsync(Path, Address, Info.Format, deadline);

    public Task CopyToZeroedAsync(string device, CancellationToken deadline) =>
        QemuImg.CopyToZeroedAsync(Address, Info.Format, device, deadline);

    [GeneratedRegex(@"^SHA(?<sha>1|256|512) ?\((?<file>.*)\) ?= ?(?<hash>[0-9A-Fa-f]+)", RegexOptions.Multiline)]
    private static partial Regex ManifestLine();
}
