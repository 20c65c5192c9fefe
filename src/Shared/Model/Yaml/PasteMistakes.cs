using System.Text.RegularExpressions;

namespace Microkernel.Model.Yaml;

/// <summary>Finds what a copy from a web page or a chat has left in a YAML file that cannot be read.</summary>
public static partial class PasteMistakes
{
    /// <summary>Returns the first one outside of comments, quotes and blocks of text; null for none.</summary>
    public static TextMistake? Find(string text)
    {
        var blockIndent = int.MaxValue;
        var number = 0;
        using var lines = new StringReader(text);
        while (lines.ReadLine() is { } line)
        {
            number++;
            var indent = line.AsSpan().IndexOfAnyExcept(' ');
            if (indent < 0 || indent > blockIndent)
            {
                continue;
            }

            if (line.AsSpan(indent).StartsWith("```") || line.AsSpan(indent).StartsWith("~~~"))
            {
                return new(number, indent + 1, "This line is a Markdown fence", "only YAML");
            }

            if (NotUtf8().Match(line) is { Success: true } wrong)
            {
                return new(number, wrong.Length, "This byte is not UTF-8", "a file that is saved as UTF-8");
            }

            if (OddSpace().Match(line) is { Success: true } odd)
            {
                var name = odd.Value[^1] is '\u00A0' or '\u202F' ? "a no-break space" : "an invisible character";
                return new(
                    number, odd.Length, $"This is {name} (U+{(int)odd.Value[^1]:X4})",
                    "ordinary spaces, here and in the following lines");
            }

            blockIndent = BlockStart().IsMatch(line) ? indent : int.MaxValue;
        }

        return null;
    }

    /// <summary>Between two words, such a space is part of a text.</summary>
    [GeneratedRegex("""^[^"'#]*?[\u00A0\u2000-\u200B\u202F\u2060\u3000](?!(?<=\w.)\w)""")]
    private static partial Regex OddSpace();

    /// <summary>A decoder has replaced it; in an old code page it is often a no-break space.</summary>
    [GeneratedRegex("""^[^"'#]*?\uFFFD""")]
    private static partial Regex NotUtf8();

    [GeneratedRegex(@" [|>][-+\d]{0,2} *(#|$)")]
    private static partial Regex BlockStart();
}
