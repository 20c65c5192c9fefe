namespace Microkernel.Model;

/// <summary>Opens the file with the settings of a core.</summary>
public static class SettingsFile
{
    /// <summary>
    /// Blanks each setting that repeats an earlier line, which YAML forbids. Scripts append a host's own settings after
    /// <c>mkctl join</c>, which may have kept them already.
    /// </summary>
    public static TextReader Open(string path)
    {
        var seen = new HashSet<string>();
        var lines = File.ReadLines(path).Select(line => IsWholeSetting(line) && !seen.Add(line) ? "" : line);
        return new StringReader(string.Join('\n', lines));
    }

    private static bool IsWholeSetting(string line) =>
        line is [>= 'a' and <= 'z', ..] && line.TrimEnd().Contains(": ", StringComparison.Ordinal);
}
