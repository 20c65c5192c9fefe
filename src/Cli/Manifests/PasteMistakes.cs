using System.Text.RegularExpressions;

namespace Microkernel.Manifests;

/// <summary>Finds what a copy from a web page or a chat has left in a manifest that cannot be read.</summary>
internal static partial class PasteMistakes
{
    /// <summary>Returns the first one outside of comments, quotes and blocks of text; null for none.</summary>
    public static ManifestProblem? Find(string text, string? file)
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
                return new(file, number, indent + 1, "", null, "This line is a Markdown fence", "only YAML");
            }

            if (OddSpace().Match(line) is { Success: true } odd)
            {
                var name = odd.Value[^1] is '\u00A0' or '\u202F' ? "a no-break space" : "an invisible character";
                return new(
                    file, number, odd.Length, "", null, $"This is {name} (U+{(int)odd.Value[^1]:X4})",
                    "ordinary spaces, here and in the following lines");
            }

            blockIndent = BlockStart().IsMatch(line) ? indent : int.MaxValue;
        }

        return null;
    }

    /// <summary>Between two words, such a space is part of a text.</summary>
    [GeneratedRegex("""^[^"'#]*?[\u00A0\u2000-\u200B\u202F\u2060\u3000](?!(?<=\w.)\w)""")]
    private static partial Regex OddSpace();

    [GeneratedRegex(@" [|>][-+\d]{0,2} *(#|$)")]
    private static partial Regex BlockStart();
}
