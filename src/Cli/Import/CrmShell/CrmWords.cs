using System.Text;
using Microkernel.Import.Shell;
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
    public static (List<CrmCommand> Commands, List<SourceComment> Left) Read(IEnumerable<ShellLine> source)
    {
        var commands = new List<CrmCommand>();
        var comments = new List<SourceComment>();
        var lines = new List<ShellLine>();
        foreach (var raw in source)
        {
            if (raw.Number > LinesMax)
            {
                throw new DamagedSourceException($"More than {LinesMax} lines", raw.Number, 1);
            }

            var line = raw.Text.TrimEnd();
            var trimmed = line.TrimStart();
            if (trimmed.StartsWith('#'))
            {
                if (lines.Count == 0)
                {
                    comments.Add(new SourceComment(trimmed[1..], raw.Number));
                }

                continue;
            }

            var goesOn = line.EndsWith('\\');
            lines.Add(raw with { Text = goesOn ? line[..^1] : line });
            if (!goesOn)
            {
                End();
            }
        }

        End();
        return (commands, comments);

        void End()
        {
            if (lines.Exists(l => !string.IsNullOrWhiteSpace(l.Text)))
            {
                commands.Add(ToCommand(lines, [.. comments]));
                comments.Clear();
            }

            lines.Clear();
        }
    }

    /// <summary>Returns the command that crm gets as its arguments.</summary>
    public static CrmCommand Of(ShellCommand call)
    {
        var words = call.Words.Select((word, index) => index == 0 ? word with { Text = call.Program } : word)
            .Select(word =>
            word.Text.Split('=', 2) is [{ Length: > 0 } key, var value]
                ? new CrmWord(word.Text, key, value is ['"', .. var inner, '"'] ? inner : value, word.Line, word.Column)
                : new CrmWord(word.Text, null, string.Empty, word.Line, word.Column));
        return new CrmCommand(
            [.. words], string.Join(' ', call.Words.Select(word => word.Text)), call.Comments, call.Damage);
    }

    private static CrmCommand ToCommand(List<ShellLine> lines, List<SourceComment> comments)
    {
        var words = new List<CrmWord>();
        try
        {
            lines.ForEach(l => Cut(l.Text, l.Number, words));
            return new CrmCommand(
                words, string.Join('\n', lines.Select(l => l.Text)), comments,
                lines.Find(l => l.Damage is not null).Damage);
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
