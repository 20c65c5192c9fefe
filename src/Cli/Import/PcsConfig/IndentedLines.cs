using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsConfig;

/// <summary>A line, with the lines below it that stand further right.</summary>
/// <param name="Text">The line without blanks around it.</param>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Indent">How many blanks are before it.</param>
internal sealed partial record IndentedLine(string Text, int Number, int Indent)
{
    private const int LinesMax = 200_000;

    /// <summary>Gets the lines below it that stand further right.</summary>
    public List<IndentedLine> Below { get; } = [];

    /// <summary>Gets the line without the id at its end.</summary>
    public string WithoutId => Id().Replace(Text, string.Empty);

    /// <summary>Reads a text; the result has the lines that stand leftmost.</summary>
    /// <exception cref="DamagedSourceException">There are too many lines, or it is no text.</exception>
    public static IReadOnlyList<IndentedLine> Read(ReadOnlyMemory<byte> content)
    {
        var root = new IndentedLine(string.Empty, 0, -1);
        var open = new Stack<IndentedLine>([root]);
        var number = 0;
        foreach (var raw in SourceText.Decode(content).Split('\n'))
        {
            if (++number > LinesMax)
            {
                throw new DamagedSourceException($"More than {LinesMax} lines", number, 1);
            }

            if (raw.Trim() is not { Length: > 0 } text)
            {
                continue;
            }

            var line = new IndentedLine(text, number, raw.Length - raw.TrimStart().Length);
            while (open.Peek().Indent >= line.Indent)
            {
                open.Pop();
            }

            open.Peek().Below.Add(line);
            open.Push(line);
        }

        return root.Below;
    }

    /// <summary>Returns <c>name=value</c> pairs behind a label on the line, and of the lines below.</summary>
    public IEnumerable<(string Name, string Value, int Line)> Pairs(string behind) =>
        Cut(behind, Number).Concat(Below.SelectMany(b => b.Pairs(b.Text)));

    // A value without quotes continues to the next name: older versions of pcs wrote those with blanks so.
    private static IEnumerable<(string, string, int)> Cut(string text, int line)
    {
        var pairs = new List<(string Name, string Value, int Line)>();
        foreach (var word in Word().Matches(Id().Replace(text, string.Empty)).Select(m => m.Value))
        {
            var equals = word.IndexOf('=', StringComparison.Ordinal);
            if (equals > 0 && word[..equals].All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' or '#'))
            {
                pairs.Add((word[..equals], word[(equals + 1)..], line));
            }
            else if (pairs.Count > 0 && !word.StartsWith('('))
            {
                pairs[^1] = pairs[^1] with { Value = $"{pairs[^1].Value} {word}" };
            }
        }

        return pairs.Select(p => (p.Name, Unquote(p.Value), p.Line));
    }

    private static string Unquote(string value) => value switch
    {
        ['"', .. var inner, '"'] => inner.Replace("\\\"", "\"", StringComparison.Ordinal),
        ['\'', .. var inner, '\''] when inner.Contains('"', StringComparison.Ordinal) => inner,
        _ => value,
    };

    // pcs takes single quotes only around a value that has double ones.
    [GeneratedRegex("""[^\s=]+=("(\\"|[^"])*"|'[^'"]*"[^']*')(?=\s|$)|\S+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"\s+\((id: ?)?[^()\s]+\)$")]
    private static partial Regex Id();
}
