using System.Buffers;
using System.Text.RegularExpressions;

namespace Microkernel.Model.Yaml;

/// <summary>
/// Finds the mistakes that people make most in YAML. The parser notices them later, and says it in terms of its
/// grammar.
/// </summary>
public static partial class YamlMistakes
{
    private static readonly SearchValues<char> ControlCharacters = SearchValues.Create(
        string.Concat(Enumerable.Range(0, ' ').Select(c => (char)c).Where(c => c is not ('\t' or '\n' or '\r'))));

    /// <summary>Finds the first control character, as in a binary file or in UTF-16; null for none.</summary>
    public static TextMistake? FindControlCharacter(string text)
    {
        var at = text.AsSpan().IndexOfAny(ControlCharacters);
        var before = text.AsSpan(0, Math.Max(at, 0));
        return at < 0 ? null : new(
            before.Count('\n') + 1, at - before.LastIndexOf('\n'),
            $"Not a text: it has the control character U+{(int)text[at]:X4}", null);
    }

    /// <summary>Finds a mistake around the place where the parser gave up; null where it is another one.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="line">The line where the parser gave up, from 1.</param>
    /// <param name="complaint">What the parser said.</param>
    public static TextMistake? Find(string text, int line, string complaint)
    {
        var lines = text.Split('\n');
        if (complaint.Contains(" tab ", StringComparison.Ordinal))
        {
            var at = Array.FindIndex(lines, Math.Clamp(line - 1, 0, lines.Length - 1), IsIndentedByTab);
            return at < 0 ? null : new(at + 1, lines[at].IndexOf('\t', StringComparison.Ordinal) + 1,
                "A tab indents this line", "spaces");
        }

        // A key without its blank is a text, and continues until the next key breaks it.
        for (var at = Math.Min(line, lines.Length) - 1; at >= 0 && at >= line - 2; at--)
        {
            if (Key().Match(lines[at]) is { Success: true } key)
            {
                var colon = key.Groups["name"].Index + key.Groups["name"].Length;
                return new(at + 1, colon + 1, NoBlank, WithBlank(key));
            }
        }

        return null;
    }

    /// <summary>What is wrong with a key that is not followed by a blank.</summary>
    public const string NoBlank = "There is no space after the colon";

    /// <summary>Returns what a text is meant to be, as "name: VALUE" for "name:web"; null for another text.</summary>
    public static string? Entry(string text) => Key().Match(text) is { Success: true } key ? WithBlank(key) : null;

    // Without the value, which may be a secret.
    private static string WithBlank(Match key) => $"{key.Groups["name"].Value}: VALUE";

    private static bool IsIndentedByTab(string line) =>
        line.AsSpan(0, line.Length - line.AsSpan().TrimStart(" \t").Length).Contains('\t') && line.Trim().Length > 0;

    [GeneratedRegex(@"^[ ]*(?:- )?(?<name>[A-Za-z0-9_.-]+):[^\s/]")]
    private static partial Regex Key();
}
