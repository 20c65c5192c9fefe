using System.Text;
using System.Text.RegularExpressions;

namespace Microkernel.Import.Files;

/// <summary>Turns the content of a file into UTF-8, whatever wrote it: PowerShell's UTF-16, or an editor's old code
/// page.</summary>
internal static partial class TextEncoding
{
    private const int LookAt = 4096;

    /// <summary>
    /// Returns the content as UTF-8, and what to tell of that; null where it was UTF-8, or cannot be seen.
    /// </summary>
    public static (ReadOnlyMemory<byte> Content, string? Note) ToUtf8(ReadOnlyMemory<byte> content)
    {
        if (Wide(content.Span) is { } wide)
        {
            var text = wide.GetString(content.Span).TrimStart('\uFEFF');
            return (ToUtf8(text), null);
        }

        if (content.Span.Contains((byte)0))
        {
            return (content, null);
        }

        if (System.Text.Unicode.Utf8.IsValid(content.Span))
        {
            return (Plain(content), NoteOnQuotes(content));
        }

        if (Declaration().IsMatch(Encoding.Latin1.GetString(content.Span[..Math.Min(content.Length, 200)])))
        {
            return (content, null);
        }

        return (Plain(Encoding.UTF8.GetBytes(Encoding.Latin1.GetString(content.Span))),
            "it is not UTF-8 and was read as ISO 8859-1: check any names with non-ASCII letters");
    }

    /// <summary>
    /// Returns a text as UTF-8; what XML says of its encoding was true of the file that it came from.
    /// </summary>
    public static byte[] ToUtf8(string text) => Encoding.UTF8.GetBytes(Declaration().Replace(text, "$1", 1));

    // What is copied from a terminal or a web page has colours and no-break spaces in it; old editors end lines with CR
    // alone.
    private static ReadOnlyMemory<byte> Plain(ReadOnlyMemory<byte> content)
    {
        var isOfCarriageReturns = content.Span.Contains((byte)'\r') && !content.Span.Contains((byte)'\n');
        if (!isOfCarriageReturns && !content.Span.Contains((byte)0x1B) && content.Span.IndexOf("\u00A0"u8) < 0)
        {
            return content;
        }

        var text = Colours().Replace(Encoding.UTF8.GetString(content.Span), string.Empty);
        text = XmlRoot().IsMatch(text)
            ? XmlValueOrNoBreakSpace().Replace(text, found => found.Value == "\u00A0" ? " " : found.Value)
            : text.Replace('\u00A0', ' ');
        return Encoding.UTF8.GetBytes(isOfCarriageReturns ? text.Replace('\r', '\n') : text);
    }

    private static string? NoteOnQuotes(ReadOnlyMemory<byte> content)
    {
        var text = System.Text.Ascii.IsValid(content.Span) ? "" : Encoding.UTF8.GetString(content.Span);
        return TypographicQuote().Match(text) is { Success: true } found
            ? $"line {text.AsSpan(0, found.Index).Count('\n') + 1} has a typographic quote, which becomes a part of "
                + "the value: if it was copied from a page, replace those with straight quotes"
            : null;
    }

    // By the mark at its beginning, else by the zeros that each letter of ASCII has beside it.
    private static Encoding? Wide(ReadOnlySpan<byte> content)
    {
        switch (content)
        {
            case [0xFF, 0xFE, ..]:
                return Encoding.Unicode;
            case [0xFE, 0xFF, ..]:
                return Encoding.BigEndianUnicode;
        }

        var (even, odd) = (0, 0);
        var length = Math.Min(content.Length, LookAt) & ~1;
        for (var i = 0; i < length; i += 2)
        {
            even += content[i] == 0 ? 1 : 0;
            odd += content[i + 1] == 0 ? 1 : 0;
        }

        return length < 4 || even + odd < length * 3 / 8 ? null
            : odd > 8 * even ? Encoding.Unicode : even > 8 * odd ? Encoding.BigEndianUnicode : null;
    }

    [GeneratedRegex(@"^[^\S\n]*<(\?xml|cib|cluster|configuration|domain|resources)\b", RegexOptions.Multiline)]
    private static partial Regex XmlRoot();

    [GeneratedRegex("""=("[^"<]*"|'[^'<]*')|>\s*[^\s<][^<]*|\u00A0""")]
    private static partial Regex XmlValueOrNoBreakSpace();

    /// <summary>One that opens a word, outside a comment.</summary>
    [GeneratedRegex(@"^[^#\n]*?[= \t][\u201C-\u201E\u2018\u2019]", RegexOptions.Multiline)]
    private static partial Regex TypographicQuote();

    [GeneratedRegex(@"\x1B\[[0-9;]*[A-Za-z]")]
    private static partial Regex Colours();

    [GeneratedRegex("""^(\s*<\?xml[^>]*?)\s+encoding\s*=\s*["'][^"']*["']""")]
    private static partial Regex Declaration();
}
