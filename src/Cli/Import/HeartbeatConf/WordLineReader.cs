using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.HeartbeatConf;

/// <summary>
/// Reads lines of words, as Heartbeat's files have them: the first word is the name of an attribute, the others are its
/// value. Comments begin with '#', and a line continues after '\'. The result has one root that stands for the file.
/// </summary>
internal static partial class WordLineReader
{
    private const int LinesMax = 100_000;

    /// <exception cref="DamagedSourceException">There are too many lines, or it is no text.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, string rootName)
    {
        var root = new SourceElement(rootName, 1, 1, SourceStyle.Tags) { IsHandled = true, Shown = rootName };
        var comments = new List<SourceComment>();
        var lines = SourceText.Decode(content).Split('\n');
        for (var i = 0; i < lines.Length; i++)
        {
            if (i >= LinesMax)
            {
                throw new DamagedSourceException($"More than {LinesMax} lines", i + 1, 1);
            }

            var (number, line) = (i + 1, lines[i].Trim());
            if (line.StartsWith('#'))
            {
                comments.Add(new SourceComment(line[1..], number));
                continue;
            }

            while (line.EndsWith('\\') && i + 1 < lines.Length)
            {
                line = $"{line[..^1].TrimEnd()} {lines[++i].Trim()}";
            }

            line = Comment().Replace(line, string.Empty).TrimEnd('\\', ' ', '\t');
            if (line.Length > 0)
            {
                var blank = line.AsSpan().IndexOfAny(' ', '\t');
                root.Add(new SourceAttribute(
                    root, blank < 0 ? line : line[..blank], blank < 0 ? string.Empty : line[(blank + 1)..].Trim(),
                    number, 1));
            }
        }

        root.Add(comments);
        return root;
    }

    [GeneratedRegex(@"\s#.*$")]
    private static partial Regex Comment();
}
