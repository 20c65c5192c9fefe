using System.Formats.Tar;
using System.IO.Compression;
using SharpCompress.Common;
using SharpCompress.Compressors.BZip2;
using SharpCompress.Compressors.Xz;

namespace Microkernel.Import.Files;

/// <summary>
/// Unpacks what bug reports carry: states that Pacemaker planned from (<c>pe-input-N.bz2</c>) and archives of
/// crm_report.
/// </summary>
internal static class Archives
{
    private const int EntriesMax = 20_000;

    /// <summary>Returns the content of a compressed file; the content itself where it is not compressed.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public static ReadOnlyMemory<byte> Expand(ReadOnlyMemory<byte> content)
    {
        using var packed = new MemoryStream(content.ToArray(), writable: false);
        try
        {
            using Stream? stream = content.Span switch
            {
                [(byte)'B', (byte)'Z', (byte)'h', ..] =>
                    new BZip2Stream(packed, SharpCompress.Compressors.CompressionMode.Decompress, true),
                [0x1F, 0x8B, ..] => new GZipStream(packed, CompressionMode.Decompress),
                [0xFD, (byte)'7', (byte)'z', (byte)'X', (byte)'Z', 0, ..] => new XZStream(packed),
                _ => null,
            };
            return stream is null ? content : BoundedContent.Read(stream) is { Length: > 0 } expanded ? expanded
                : throw new IOException("nothing is in it");
        }
        catch (Exception e) when (e is SharpCompressException or IOException or InvalidDataException
            or IndexOutOfRangeException or InvalidOperationException)
        {
            throw new InvalidDataException($"The compressed file is damaged: {e.Message}", e);
        }
    }

    /// <summary>Tells whether a content is a tar archive.</summary>
    public static bool IsArchive(ReadOnlySpan<byte> content) =>
        content.Length > 512 && content[257..].StartsWith("ustar"u8);

    /// <summary>Returns the files of an archive that may be configuration, each with the host that it is of.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public static IEnumerable<ImportInput> FilesIn(ReadOnlyMemory<byte> archive, string path)
    {
        using var reader = new TarReader(new MemoryStream(archive.ToArray(), writable: false));
        for (var count = 0; count < EntriesMax && Next(reader) is { } entry; count++)
        {
            // REPORT/HOST/FILE, with what Pacemaker planned from in folders of their own.
            var parts = entry.Name.Split('/', StringSplitOptions.RemoveEmptyEntries).Where(p => p != ".").ToArray();
            if (entry.EntryType is TarEntryType.RegularFile or TarEntryType.V7RegularFile
                && entry.DataStream is { } data
                && parts.Length > 0 && !parts.Contains("pengine") && entry.Length <= ImportOptions.LengthMax)
            {
                yield return new ImportInput($"{path}:{string.Join('/', parts)}", string.Join('/', parts.Skip(1)),
                    BoundedContent.Read(data))
                {
                    Host = parts.Length > 2 ? parts[1] : null,
                    IsNamed = false,
                };
            }
        }
    }

    private static TarEntry? Next(TarReader reader)
    {
        try
        {
            return reader.GetNextEntry();
        }
        catch (Exception e) when (e is FormatException or EndOfStreamException or InvalidDataException)
        {
            throw new InvalidDataException($"The archive is damaged: {e.Message}", e);
        }
    }
}
