using System.Text;

namespace Microkernel.Import.Sources;

/// <summary>Turns the bytes of a file into text.</summary>
internal static class SourceText
{
    /// <summary>Decodes what <see cref="Files.TextEncoding"/> has made of a file.</summary>
    /// <exception cref="DamagedSourceException">It has a NUL.</exception>
    public static string Decode(ReadOnlyMemory<byte> content)
    {
        var text = Encoding.UTF8.GetString(content.Span);
        if (text.IndexOf('\0', StringComparison.Ordinal) is >= 0 and var at)
        {
            throw new DamagedSourceException(
                "A NUL character, as in a binary file or in UTF-16 without a byte order mark",
                text.AsSpan(0, at).Count('\n') + 1, at - text.LastIndexOf('\n', at));
        }

        return text;
    }
}
