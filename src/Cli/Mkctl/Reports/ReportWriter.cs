using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Microkernel.Cli.Failures;
using Microkernel.Linux;

namespace Microkernel.Cli.Reports;

/// <summary>Writes the parts of a report into one archive, each through the filter.</summary>
internal sealed class ReportWriter(SecretFilter filter, DateTimeOffset time)
{
    /// <summary>Writes a <c>.tar.gz</c> that only its owner may read.</summary>
    /// <param name="path">Where to; must not exist.</param>
    /// <param name="parts">What goes in.</param>
    /// <param name="begun">Told the name of each part before it is read.</param>
    /// <param name="cancellation">Ends it.</param>
    public async Task WriteAsync(
        string path, IEnumerable<ReportPart> parts, Action<string> begun, CancellationToken cancellation)
    {
        var folder = Path.GetFileName(path).Split('.')[0];
        await using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        await using var compressed = new GZipStream(file, CompressionLevel.Optimal);
        await using var archive = new TarWriter(compressed, TarEntryFormat.Pax);
        foreach (var part in parts)
        {
            begun(part.Name);
            var text = filter.Clean(await ReadAsync(part, cancellation));
            await archive.WriteEntryAsync(
                new PaxTarEntry(TarEntryType.RegularFile, $"{folder}/{part.Name}")
                {
                    ModificationTime = time,
                    DataStream = new MemoryStream(Encoding.UTF8.GetBytes(text)),
                },
                cancellation);
        }
    }

    /// <summary>What cannot be had is worth knowing too, and keeps nobody from the rest.</summary>
    private static async Task<string> ReadAsync(ReportPart part, CancellationToken cancellation)
    {
        try
        {
            return await part.ReadAsync(cancellation);
        }
        catch (Exception e)
            when (e is CommandFailure or IOException or UnauthorizedAccessException or HttpRequestException
                or ToolStartException or TaskCanceledException && !cancellation.IsCancellationRequested)
        {
            return $"not collected: {e.Message} {string.Join("; ", (e as CommandFailure)?.Details ?? [])}\n";
        }
    }
}
