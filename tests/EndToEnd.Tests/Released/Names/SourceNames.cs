using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Microkernel.Released.Tests.Names;

/// <summary>
/// Names that stand in the sources as they go out. Running programs show most of them only when something fails.
/// </summary>
internal static class SourceNames
{
    /// <summary>Metrics of the core and of drivers.</summary>
    public static IEnumerable<string> Metrics() => Find("", @"""((?:microkernel|process|dotnet)_[a-z0-9_]+)""");

    /// <summary>Codes of problems, and of events with how bad they are.</summary>
    public static IEnumerable<string> Codes() =>
    [
        .. Find("Core", @"""(MK-[A-Z-]+)"""),
        .. Find("Core", @"""([A-Z]\w+)"",\s+(?:[\w.]+ \? )?(?:V1\.)?Severity\.\w+")
            .Select(code => $"event {code}"),
    ];

    /// <summary>
    /// Returns what the first group of a pattern matches in the C# files below a folder of <c>src</c>.
    /// </summary>
    public static IEnumerable<string> Find(string sources, [StringSyntax(StringSyntaxAttribute.Regex)] string pattern)
    {
        var path = Path.Combine(Repository.Root, "src", sources);
        var files = File.Exists(path) ? [path] : Directory.EnumerateFiles(path, "*.cs", SearchOption.AllDirectories);
        return files.SelectMany(file => Regex.Matches(File.ReadAllText(file), pattern, RegexOptions.Multiline))
            .Select(match => match.Groups[1].Value);
    }
}
