using System.Text.Json;
using System.Text.RegularExpressions;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Reduces a configuration file or script to what can change its meaning. Pure.</summary>
internal static partial class SettingsText
{
    /// <summary>The lines without comments, blank lines and layout.</summary>
    /// <param name="text">The content.</param>
    /// <param name="path">Its name says whether indentation has a meaning.</param>
    public static List<string> Lines(string text, string path)
    {
        if (text.AsSpan().TrimStart() is ['{', ..] && JsonLines(text) is { } values)
        {
            return values;
        }

        var isIndented = Path.GetExtension(path) is ".yaml" or ".yml" or ".py" || IsPython(text);
        return
        [
            .. from line in BlockComment().Replace(text, "").Split('\n')
               where !CommentLine().IsMatch(line)
               let words = Word().Matches(line).Select(word => word.Value)
                   .TakeWhile((word, index) => index == 0 || !(word.StartsWith('#') || word == "//"))
               select (isIndented ? line[..^line.TrimStart().Length] : "") + string.Join(' ', words),
        ];
    }

    public static bool IsPython(string text) => PythonHeader().IsMatch(text);

    /// <summary>The statements of some lines, with one word in place of the host's own names and addresses.</summary>
    public static List<string> Statements(IEnumerable<string> lines, IReadOnlySet<string> identity)
    {
        var statements = lines.SelectMany(line => StatementEnd().Split(line)).Where(part => part.Length > 0)
            .Select(part => SpacedSign().Replace(QuotedVariable().Replace(part, "$1=$3"), "$1="))
            .Select(part => Name().Replace(part, name => identity.Contains(name.Value) ? "HOST" : name.Value))
            .ToList();
        // The order of plain assignments to different names has no meaning.
        var names = statements.Select(line => Assignment().Match(line).Groups[1].Value).ToHashSet();
        return names.Count == statements.Count && !names.Contains("")
            ? [.. statements.Order(StringComparer.Ordinal)]
            : statements;
    }

    public static IEnumerable<string> Names(IEnumerable<string> lines) =>
        lines.SelectMany(line => Name().Matches(line)).Select(name => name.Value);

    /// <summary>Whether a statement sets something that sites fit to each host, as its number of workers.</summary>
    public static bool IsTuning(string statement) => Tuning().IsMatch(statement);

    /// <summary>A line for each value of a JSON text, sorted by name; null for any other text.</summary>
    private static List<string>? JsonLines(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return [.. Values("", document.RootElement)];
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }

        static IEnumerable<string> Values(string name, JsonElement element) => element.ValueKind switch
        {
            JsonValueKind.Object => element.EnumerateObject().OrderBy(one => one.Name, StringComparer.Ordinal)
                .SelectMany(one => Values($"{name}.{one.Name}".TrimStart('.'), one.Value))
                .DefaultIfEmpty($"{name}: {{}}"),
            JsonValueKind.Array => element.EnumerateArray().SelectMany((one, at) => Values($"{name}.{at}", one))
                .DefaultIfEmpty($"{name}: []"),
            _ => [$"{name}: {element.GetRawText()}"],
        };
    }

    /// <summary>A variable of the environment whose value means the same without its quotes.</summary>
    [GeneratedRegex("""^([A-Z][A-Z0-9_]*)=(["'])([\w./:,@+-]*)\2$""")]
    private static partial Regex QuotedVariable();

    /// <summary>Names in capitals are left alone: to a shell, such a space matters.</summary>
    [GeneratedRegex(@"^([a-z][\w.-]*) ?= ?")]
    private static partial Regex SpacedSign();

    [GeneratedRegex(@"<!--.*?-->|^[ \t]*/\*[\s*].*?\*/", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex BlockComment();

    [GeneratedRegex(@"^\s*($|#(?!!|include)|;(?!;)|//(\s|$)|-- )")]
    private static partial Regex CommentLine();

    [GeneratedRegex("""(?:"[^"]*"|'[^']*'|[^\s;])+|;""")]
    private static partial Regex Word();

    [GeneratedRegex(@" ?([{}]) ?|(?<=;) ")]
    private static partial Regex StatementEnd();

    [GeneratedRegex(@"\d+(\.\d+){3}|[0-9a-f]{1,4}(:[0-9a-f]{0,4}){2,7}|[A-Za-z0-9][A-Za-z0-9-]*")]
    private static partial Regex Name();

    [GeneratedRegex(@"^([\w.-]+) ?=[^$]*$")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"\A#!.*python")]
    private static partial Regex PythonHeader();

    [GeneratedRegex(
        """^\s*"?[\w.-]*(worker|thread|timeout|keep_?alive|cache|buffer|backlog|gzip|sendfile|tcp_no|hash_|log[_-]?level|verbos|debug|max[_-]?(conn|client|mem)|_mem|server_tokens|(server|node)[_-]?id)[\w.-]*(?<!host|port|user|password|server|name)"?[ =:]+["']?[\w ]+["']?[ ;,]*$""",
        RegexOptions.IgnoreCase, "")]
    private static partial Regex Tuning();
}
