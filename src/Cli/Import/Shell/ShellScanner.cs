using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>Moves through a script word by word (sh(1), bash(1)), and keeps its comments and here-documents.</summary>
internal sealed partial class ShellScanner(string text)
{
    private const int DepthMax = 64;

    private readonly List<SourceComment> _comments = [];
    private readonly Queue<ShellDocument> _documents = [];
    private int _at, _lineStart, _line = 1;

    /// <summary>Gets whether nothing but blanks and a comment is left.</summary>
    public bool IsAtEnd => Rest.IsEmpty;

    /// <summary>Gets the place of the next word.</summary>
    public ShellWord Place =>
        Rest.IsEmpty ? new(string.Empty, _line, 1) : new(string.Empty, _line, _at - _lineStart + 1);

    /// <summary>Gets what follows the blanks and the comment at this place.</summary>
    public ReadOnlySpan<char> Rest
    {
        get
        {
            Advance(Blanks().Match(text, _at).Length);
            if (text.AsSpan(_at) is ['#', ..])
            {
                var end = EndOfLine(_at);
                if (text.AsSpan(_lineStart, _at - _lineStart).IsWhiteSpace() && !text.AsSpan(_at).StartsWith("#!"))
                {
                    _comments.Add(new SourceComment(text[(_at + 1)..end], _line));
                }

                _at = end;
            }

            return text.AsSpan(_at);
        }
    }

    /// <summary>
    /// Returns where a quoted text, a substitution or brackets end that begin at a place; -1 if they do not.
    /// </summary>
    public static int EndOf(string text, int at, int depth = 0)
    {
        var close = text[at] switch { '(' => ')', '{' => '}', var same => same };
        for (at++; at < text.Length && depth < DepthMax; at++)
        {
            if (text[at] == close)
            {
                return at + 1;
            }

            if (close != '\'' && text[at] == '\\')
            {
                at++;
            }
            else if (close is not ('\'' or '`') && Opens(text, at, close) && (at = EndOf(text, at, depth + 1) - 1) < 0)
            {
                break;
            }
        }

        return -1;
    }

    /// <summary>Returns the comments since this was last asked.</summary>
    public List<SourceComment> TakeComments()
    {
        List<SourceComment> taken = [.. _comments];
        _comments.Clear();
        return taken;
    }

    /// <summary>Takes these signs if they are next.</summary>
    public bool TryTake(string signs)
    {
        if (!Rest.StartsWith(signs))
        {
            return false;
        }

        Advance(signs.Length);
        while (signs == "\n" && _documents.TryDequeue(out var document))
        {
            while (_at < text.Length && TakeLine() is var line && line.Text.Trim() != document.End)
            {
                document.Lines.Add(line);
            }
        }

        return true;
    }

    /// <summary>Takes what a pattern that begins with <c>\G</c> matches; null when it is not next.</summary>
    public Match? TryTake(Regex pattern)
    {
        if (IsAtEnd || pattern.Match(text, _at) is not { Success: true } match)
        {
            return null;
        }

        Advance(match.Length);
        return match;
    }

    /// <summary>Tells whether a word is next.</summary>
    public bool IsNext(string word) =>
        Rest.StartsWith(word) && (_at + word.Length == text.Length || EndsWord(text[_at + word.Length]));

    /// <summary>Takes the next word as it is written; null where an operator is next, or nothing.</summary>
    /// <exception cref="DamagedSourceException">A quote is not closed.</exception>
    public ShellWord? TakeWord()
    {
        var (place, at) = (Place, _at);
        while (at < text.Length)
        {
            // Parentheses belong to a word as $(COMMAND) and as ARRAY=(WORDS).
            var opens = Opens(text, at, close: ' ') || (text[at] == '(' && at > _at && text[at - 1] == '=');
            if (!opens && EndsWord(text[at]))
            {
                break;
            }

            var sign = text[at];
            if ((at = opens ? EndOf(text, at) : Math.Min(text.Length, at + (sign == '\\' ? 2 : 1))) < 0)
            {
                throw place.Wrong($"{sign} is not closed");
            }
        }

        var word = text[_at..at];
        Advance(word.Length);
        return word.Length > 0 ? place with { Text = word } : null;
    }

    /// <summary>Takes the rest of the line, and the lines that backslashes join to it.</summary>
    public List<ShellLine> TakeJoinedLines()
    {
        List<ShellLine> lines = [TakeLine()];
        while (_at < text.Length && lines[^1].Text.TrimEnd().EndsWith('\\'))
        {
            lines.Add(TakeLine());
        }

        return lines;
    }

    /// <summary>Notes that a here-document follows this line.</summary>
    public ShellDocument Expect(ShellWord end)
    {
        var plain = string.Concat(end.Text.Where(sign => sign is not ('"' or '\'' or '\\')));
        var document = new ShellDocument(plain, Expands: plain == end.Text);
        _documents.Enqueue(document);
        return document;
    }

    private static bool Opens(string text, int at, char close) => text[at] switch
    {
        '`' => true,
        '"' or '\'' => close != '"',
        '(' or '{' => (at > 0 && text[at - 1] == '$') || (text[at] == '(' && close == ')'),
        _ => false,
    };

    private static bool EndsWord(char sign) =>
        sign is ' ' or '\t' or '\n' or ';' or '&' or '|' or '<' or '>' or '(' or ')';

    private ShellLine TakeLine()
    {
        var end = EndOfLine(_at);
        var line = new ShellLine(text[_at..end].PadLeft(end - _lineStart), _line);
        Advance(Math.Min(end + 1, text.Length) - _at);
        return line;
    }

    private int EndOfLine(int at) => text.IndexOf('\n', at) is >= 0 and var end ? end : text.Length;

    private void Advance(int count)
    {
        var passed = text.AsSpan(_at, count);
        _line += passed.Count('\n');
        _lineStart = passed.LastIndexOf('\n') is >= 0 and var last ? _at + last + 1 : _lineStart;
        _at += count;
    }

    // Blanks behind the backslash come of copying from a page; no shell has run the file so.
    [GeneratedRegex(@"\G([ \t\u00A0]|\\[ \t]*\n)*")]
    private static partial Regex Blanks();
}
