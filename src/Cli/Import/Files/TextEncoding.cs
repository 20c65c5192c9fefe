using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Files;

/// <summary>Turns a file into UTF-8. Only a byte order mark or XML's declaration names another encoding.</summary>
internal static partial class TextEncoding
{
    private const char BadByte = '\uFFFD';

    /// <summary>Returns the content without a byte order mark; a binary file stays as it is.</summary>
    /// <returns>The content, a note for the report, and whether it needs <see cref="RefuseBadBytes"/>.</returns>
    public static (ReadOnlyMemory<byte> Content, string? Note, bool HasBadBytes) ToUtf8(ReadOnlyMemory<byte> content)
    {
        var isWide = content.Span is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..];
        if ((!isWide && content.Span.Contains((byte)0)) || DeclaredIn(content.Span) is not { } declared)
        {
            return (content, null, false);
        }

        using var reader = new StreamReader(
            new MemoryStream(content.ToArray()), declared, detectEncodingFromByteOrderMarks: true);
        var text = reader.ReadToEnd();
        return (ToUtf8(Plain(text)), NoteOnQuotes(text), text.Contains(BadByte) && !Utf8.IsValid(content.Span));
    }

    /// <summary>A byte that could not be decoded does no harm in a comment, but would change a name or value.</summary>
    /// <exception cref="DamagedSourceException">It is outside a comment.</exception>
    public static void RefuseBadBytes(SourceElement element)
    {
        Refuse(element.Name + element.Label, element.Line, element.Column);
        foreach (var attribute in element.Attributes)
        {
            Refuse(attribute.Name + attribute.Value, attribute.Line, attribute.Column);
        }

        // A script is one text, with its comments.
        foreach (var (index, line) in element.Text.Split('\n').Index())
        {
            Refuse(ShellComment().Replace(line, "$1"), element.Line + index, 1);
        }

        foreach (var child in element.Children)
        {
            RefuseBadBytes(child);
        }

        static void Refuse(string text, int line, int column)
        {
            if (text.Contains(BadByte))
            {
                throw new DamagedSourceException(
                    "A name or value is not UTF-8: convert the file, as with 'iconv -f latin1 -t utf-8'", line, column);
            }
        }
    }

    /// <summary>
    /// Returns a text as UTF-8; what XML says of its encoding was true of the file that it came from.
    /// </summary>
    public static byte[] ToUtf8(string text) => Encoding.UTF8.GetBytes(Declaration().Replace(text, "$1", 1));

    // What is copied from a terminal or a web page has colours and no-break spaces in it; old editors end lines with CR
    // alone.
    private static string Plain(string text)
    {
        text = Colours().Replace(text, string.Empty);
        if (text.Contains('\u00A0'))
        {
            text = XmlRoot().IsMatch(text)
                ? XmlValueOrNoBreakSpace().Replace(text, found => found.Value == "\u00A0" ? " " : found.Value)
                : text.Replace('\u00A0', ' ');
        }

        return text.Contains('\n') ? text : text.Replace('\r', '\n');
    }

    private static string? NoteOnQuotes(string text) =>
        !Ascii.IsValid(text) && TypographicQuote().Match(text) is { Success: true } found
            ? $"line {text.AsSpan(0, found.Index).Count('\n') + 1} has a typographic quote, which becomes a part of "
                + "the value: if it was copied from a page, replace those with straight quotes"
            : null;

    /// <summary>Null for an encoding that .NET does not know, which the reader of XML then reports.</summary>
    private static Encoding? DeclaredIn(ReadOnlySpan<byte> content)
    {
        var declaration = Declaration().Match(Encoding.ASCII.GetString(content[..Math.Min(content.Length, 200)]));
        try
        {
            // The others are ASCII and Unicode, and a declaration that can be read here is not in UTF-16.
            var named = declaration.Success ? Encoding.GetEncoding(declaration.Groups[2].Value) : Encoding.UTF8;
            return named.Equals(Encoding.Latin1) ? named : Encoding.UTF8;
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"^((?>[^""'#\\]|\\.|""[^""]*""|'[^']*'|(?<=\S)#)*)#.*")]
    private static partial Regex ShellComment();

    [GeneratedRegex(@"^[^\S\n]*<(\?xml|cib|cluster|configuration|domain|resources)\b", RegexOptions.Multiline)]
    private static partial Regex XmlRoot();

    [GeneratedRegex("""=("[^"<]*"|'[^'<]*')|>\s*[^\s<][^<]*|\u00A0""")]
    private static partial Regex XmlValueOrNoBreakSpace();

    /// <summary>One that opens a word, outside a comment.</summary>
    [GeneratedRegex(@"^[^#\n]*?[= \t][\u201C-\u201E\u2018\u2019]", RegexOptions.Multiline)]
    private static partial Regex TypographicQuote();

    [GeneratedRegex(@"\x1B\[[0-9;]*[A-Za-z]")]
    private static partial Regex Colours();

    [GeneratedRegex("""^(\s*<\?xml[^>]*?)\s+encoding\s*=\s*["']([^"']*)["']""")]
    private static partial Regex Declaration();
}
