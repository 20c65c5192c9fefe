using System.Text.RegularExpressions;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;

namespace Microkernel.Cli.Explain;

/// <summary>
/// What to do about a problem code. src/Shared/Runbooks is compiled in, so it needs neither files nor a core.
/// </summary>
/// <param name="Code">The problem code.</param>
/// <param name="Markdown">The text below its heading.</param>
internal sealed partial record Runbook(string Code, string Markdown)
{
    /// <summary>Where the package of mkctl puts the operator's guide.</summary>
    private const string Guide = "/usr/share/microkernel/docs/operator-guide";

    /// <summary>Gets the installed pages that it refers to.</summary>
    public IEnumerable<string> Pages => Link().Matches(Markdown).Select(link => link.Groups[2].Value.Split('#')[0])
        .Where(page => page.Length > 0).Distinct()
        .Select(page => page.Contains(':') ? page : Path.GetFullPath(page, Guide));

    /// <summary>Returns the code that a text stands for, with or without its prefix; null if it is none.</summary>
    public static string? CodeOf(string text) => text.StartsWith("MK-", StringComparison.OrdinalIgnoreCase)
        ? text
        : ReadAll().Find(one => one.Code.Equals($"MK-{text}", StringComparison.OrdinalIgnoreCase))?.Code;

    /// <exception cref="CommandFailure">There is no such code.</exception>
    public static Runbook Find(string code)
    {
        var all = ReadAll();
        if (all.Find(one => one.Code.Equals(code, StringComparison.OrdinalIgnoreCase)) is { } found)
        {
            return found;
        }

        var near = NearestName.Find(code.ToUpperInvariant(), all.Select(one => one.Code));
        throw new CommandFailure(
            ExitCodes.NotFound, $"There is no run-book for '{code}'.{(near is null ? "" : $" Did you mean {near}?")}",
            "'mkctl status' shows the code of each problem.");
    }

    /// <summary>Returns it as plain text, with an empty line before each paragraph.</summary>
    public IEnumerable<string> Lines(int width) => Comment().Replace(Markdown, "").Split("\n\n")
        .SelectMany(block => LinesOf(block, width).Prepend(""));

    private static List<Runbook> ReadAll() =>
    [
        .. typeof(Runbook).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("runbooks/", StringComparison.Ordinal)).SelectMany(Read),
    ];

    private static IEnumerable<Runbook> Read(string resource)
    {
        using var page = new StreamReader(typeof(Runbook).Assembly.GetManifestResourceStream(resource)!);
        var entries = Entry().Matches(page.ReadToEnd());
        return entries.Select(entry => new Runbook(entry.Groups[1].Value, entry.Groups[2].Value.Trim()));
    }

    private static IEnumerable<string> LinesOf(string block, int width)
    {
        if (block.StartsWith("```", StringComparison.Ordinal) || block.StartsWith("    ", StringComparison.Ordinal))
        {
            return block.Split('\n').Where(line => !line.StartsWith('`')).Select(line => $"    {line.Trim()}");
        }

        // The rows of a table become a list.
        var items = block.StartsWith('|')
            ? block.Split('\n').Skip(2).Select(row => "- " + row.Trim('|').Replace(" | ", " "))
            : ItemStart().Split(Callout().Replace(block, "$1:").Replace("\n>", "\n").TrimStart('>'));
        return items.SelectMany(item => Wrap(item, width));
    }

    private static IEnumerable<string> Wrap(string item, int width)
    {
        var indent = new string(' ', Bullet().Match(item).Length);
        var text = Markup().Replace(
            Link().Replace(item.ReplaceLineEndings(" "), "$1"),
            markup => markup.Groups[1].Success ? $"'{markup.Groups[1].Value}'" : "");
        return TextWrap.Wrap(text, width - indent.Length).Select((line, index) => index == 0 ? line : indent + line);
    }

    [GeneratedRegex(@"^### (MK-\S+)\n(.*?)(?=^###? |\z)", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Entry();

    [GeneratedRegex(@"\[([^\]]+)\]\(([^)]+)\)")]
    private static partial Regex Link();

    /// <summary>Code, which keeps its asterisks, or the asterisks of emphasis.</summary>
    [GeneratedRegex(@"`([^`]+)`|\*+")]
    private static partial Regex Markup();

    [GeneratedRegex(@"\[!([A-Z]+)\]")]
    private static partial Regex Callout();

    [GeneratedRegex(@"<!--.*?-->\n", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"\n(?=- |\d+\. )")]
    private static partial Regex ItemStart();

    [GeneratedRegex(@"^(?:- |\d+\. )")]
    private static partial Regex Bullet();
}
