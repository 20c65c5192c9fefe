using System.Text;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>A word of a command: a name, <c>key=value</c>, or a bracket.</summary>
/// <param name="Text">The word, quotes taken away.</param>
/// <param name="Key">What is before '='; null when there is none outside of quotes.</param>
/// <param name="Value">What is behind it.</param>
/// <param name="Line">Its line, from 1.</param>
/// <param name="Column">Its column, from 1.</param>
internal readonly record struct CrmWord(string Text, string? Key, string Value, int Line, int Column)
{
    /// <summary>Tells whether it is a keyword, in any case.</summary>
    public bool Is(string keyword) => Key is null && Text.Equals(keyword, StringComparison.OrdinalIgnoreCase);
}

/// <summary>A command.</summary>
/// <param name="Words">Its words.</param>
/// <param name="Text">It as it is in the file, without the signs that join its lines.</param>
/// <param name="Comments">The comments before it.</param>
/// <param name="Damage">Why its words could not be told apart; null when they could.</param>
internal sealed record CrmCommand(
    IReadOnlyList<CrmWord> Words, string Text, IReadOnlyList<SourceComment> Comments, DamagedSourceException? Damage);

/// <summary>Cuts a file of the crm shell into commands: a line each, unless it ends in '\'.</summary>
internal static class CrmWords
{
    private const int LinesMax = 1_000_000;

    /// <summary>Returns the commands, and the comments that none follows.</summary>
    /// <exception cref="DamagedSourceException">There are too many lines.</exception>
    public static (List<CrmCommand> Commands, List<SourceComment> Left) Read(string text)
    {
        var commands = new List<CrmCommand>();
        var comments = new List<SourceComment>();
        var lines = new List<(string Text, int Number)>();
        var (script, number) = (new CrmScript(), 0);
        foreach (var raw in text.Split('\n'))
        {
            if (++number > LinesMax)
            {
                throw new DamagedSourceException($"More than {LinesMax} lines", number, 1);
            }

            var line = raw.TrimEnd();
            var trimmed = line.TrimStart();
            if (trimmed.StartsWith('#'))
            {
                if (lines.Count == 0)
                {
                    comments.Add(new SourceComment(trimmed[1..], number));
                }

                continue;
            }

            var goesOn = line.EndsWith('\\');
            lines.Add((goesOn ? line[..^1] : line, number));
            if (!goesOn)
            {
                End();
            }
        }

        End();
        return (commands, comments);

        void End()
        {
            if (lines.Exists(l => !string.IsNullOrWhiteSpace(l.Text)) && ToCommand(lines, [.. comments], script) is { } command)
            {
                commands.Add(command);
                comments.Clear();
            }

            lines.Clear();
        }
    }

    // Null for a line that is the script's own.
    private static CrmCommand? ToCommand(List<(string Text, int Number)> lines, List<SourceComment> comments, CrmScript script)
    {
        var words = new List<CrmWord>();
        try
        {
            var given = script.Take(lines);
            given.ForEach(l => Cut(l.Text, l.Number, words));
            return words.Count == 0 ? null : new CrmCommand(words, string.Join('\n', given.Select(l => l.Text)), comments, null);
        }
        catch (DamagedSourceException e)
        {
            return new CrmCommand(words, string.Empty, comments, e);
        }
    }

    private static void Cut(string line, int number, List<CrmWord> words)
    {
        for (var at = 0; at < line.Length;)
        {
            at = char.IsWhiteSpace(line[at]) ? at + 1 : CutWord(line, at, number, words);
        }
    }

    private static int CutWord(string line, int start, int number, List<CrmWord> words)
    {
        var (word, equals, at) = (new StringBuilder(), -1, start);
        while (at < line.Length && !char.IsWhiteSpace(line[at]))
        {
            if (line[at] is '"' or '\'')
            {
                var quote = line[at];
                for (at++; at < line.Length && line[at] != quote; at++)
                {
                    if (line[at] == '\\' && at + 1 < line.Length && line[at + 1] == quote)
                    {
                        at++;
                    }

                    word.Append(line[at]);
                }

                if (at >= line.Length)
                {
                    throw new DamagedSourceException("A quoted text does not end on its line", number, start + 1);
                }
            }
            else
            {
                equals = equals < 0 && line[at] == '=' ? word.Length : equals;
                word.Append(line[at]);
            }

            at++;
        }

        var text = word.ToString();
        words.Add(equals > 0
            ? new CrmWord(text, text[..equals], text[(equals + 1)..], number, start + 1)
            : new CrmWord(text, null, string.Empty, number, start + 1));
        return at;
    }
}
