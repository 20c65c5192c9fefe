using System.Globalization;
using System.Text;
using Microkernel.Import.Files;
using Microkernel.Import.Sources;

namespace Microkernel.Import;

/// <summary>
/// Reads a saved state of Pacemaker in any form that it comes in: a CIB, <c>pe-input-N.bz2</c>, or an archive of
/// crm_report.
/// </summary>
public static class SavedState
{
    /// <summary>Returns the CIB in a stream, of which it reads no more than the limit.</summary>
    /// <exception cref="FormatException">There is no CIB in it, or it is damaged or too large.</exception>
    public static string Read(Stream stream) => Read(Whole(BoundedContent.Read(stream)));

    /// <summary>Returns the CIB as text; of several in an archive the newest.</summary>
    /// <param name="content">The content of the file.</param>
    /// <exception cref="FormatException">There is no CIB in it, or it is damaged.</exception>
    public static string Read(ReadOnlyMemory<byte> content)
    {
        try
        {
            var expanded = Whole(Archives.Expand(content));
            if (!Archives.IsArchive(expanded.Span))
            {
                return Decode(expanded);
            }

            var newest = Archives.FilesIn(expanded, string.Empty)
                .Select(f => (File: f, Text: TextEncoding.ToUtf8(f.Content).Content))
                .Where(c => FormatDetector.Detect(c.Text) == ImportFormat.Cib)
                .OrderByDescending(c => VersionOf(XmlTreeReader.Read(c.Text)))
                .Select(c => Decode(c.File.Content)).FirstOrDefault();
            return newest ?? throw new FormatException("There is no CIB in the archive.");
        }
        catch (Exception e) when (e is InvalidDataException or DamagedSourceException)
        {
            throw new FormatException(e.Message, e);
        }
    }

    /// <summary>
    /// Says where a text is no XML, and why, in the words of an import: <c>LINE:COLUMN: why</c>; null where it is.
    /// </summary>
    public static string? FindDamage(string text)
    {
        try
        {
            _ = XmlTreeReader.Read(Encoding.UTF8.GetBytes(text));
            return null;
        }
        catch (DamagedSourceException e)
        {
            return $"{e.Line}:{e.Column}: {e.Message}";
        }
    }

    private static ReadOnlyMemory<byte> Whole(ReadOnlyMemory<byte> content) => content.Length <= ImportOptions.LengthMax
        ? content
        : throw new FormatException($"It is larger than {ImportOptions.LengthMax} bytes.");

    private static string Decode(ReadOnlyMemory<byte> content)
    {
        var (text, _, hasBadBytes) = TextEncoding.ToUtf8(content);
        try
        {
            if (hasBadBytes)
            {
                TextEncoding.RefuseBadBytes(XmlTreeReader.Read(text));
            }
        }
        catch (DamagedSourceException e)
        {
            throw new FormatException($"Line {e.Line}: {e.Message}", e);
        }

        return Encoding.UTF8.GetString(text.Span);
    }

    private static (long, long, long) VersionOf(SourceElement root)
    {
        return (Number("admin_epoch"), Number("epoch"), Number("num_updates"));

        long Number(string name) =>
            long.TryParse(root.Find(name)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : -1;
    }
}
