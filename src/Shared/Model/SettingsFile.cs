using System.Text.RegularExpressions;

namespace Microkernel.Model;

/// <summary>Opens the file with the settings of a core.</summary>
public static partial class SettingsFile
{
    /// <summary>The line above a setting that a host had before it joined again.</summary>
    public const string KeptMark = "# Kept by 'mkctl join'; another entry for this setting overrides it\n";

    /// <summary>
    /// Blanks each kept setting that has another entry, since YAML forbids a repeated key. Scripts append a host's own
    /// settings after <c>mkctl join</c>. Lines keep their numbers.
    /// </summary>
    public static TextReader Open(string path)
    {
        var text = File.ReadAllText(path).Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        var entries = Entries(text).ToLookup(entry => entry.Groups["name"].Value);
        return new StringReader(Entry().Replace(
            text, entry => IsOverridden(entry) ? new string('\n', entry.ValueSpan.Count('\n')) : entry.Value));

        bool IsOverridden(Match entry) =>
            IsKept(entry) && entries[entry.Groups["name"].Value].Any(other => !IsKept(other));
    }

    /// <summary>Returns each setting with the comments above it and the lines that continue it.</summary>
    /// <returns>Matches with the groups "name" and "value"; the latter is the rest of the first line.</returns>
    public static IEnumerable<Match> Entries(string text) => Entry().Matches(text);

    private static bool IsKept(Match entry) => entry.Value.Contains(KeptMark, StringComparison.Ordinal);

    [GeneratedRegex(
        """^(?:#.*\n)*['"]?(?<name>[a-z-]+)['"]? *:(?<value>.*)(?:\n(?:#.*\n|\n)*(?:-? |\]).*)*""",
        RegexOptions.Multiline)]
    private static partial Regex Entry();
}
