using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>Keeps one cause from being reported many times.</summary>
internal static partial class Repetition
{
    /// <summary>Of more names than this the rest is counted.</summary>
    public const int NamedMax = 8;

    /// <summary>Returns a text without what differs between objects that have the same trouble.</summary>
    public static string Shape(string text, string name) =>
        Times().Replace(name.Length == 0 ? text : text.Replace(name, "\0", StringComparison.Ordinal), "\0");

    /// <summary>Names some of many, as "web, db and 5 more".</summary>
    public static string Names(IReadOnlyCollection<string> names) =>
        names.Count <= NamedMax + 1
            ? string.Join(", ", names)
            : $"{string.Join(", ", names.Take(NamedMax))} and {names.Count - NamedMax} more";

    /// <summary>Returns a remark on an object, or nothing where one of the problems says it already.</summary>
    public static string Unless(GetStatusResponse status, string kind, string name, string remark) =>
        status.Problems.Any(p => p.About?.Kind == kind && p.About.Name == name
            && p.Message.Contains(remark, StringComparison.Ordinal))
            ? string.Empty
            : remark;

    [GeneratedRegex("[0-9]+ times|once")]
    private static partial Regex Times();
}
