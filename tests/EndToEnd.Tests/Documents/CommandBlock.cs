using System.Text.RegularExpressions;

namespace Microkernel.EndToEnd.Tests.Documents;

/// <summary>
/// Commands that a document shows, from one of its blocks of shell, or from the last column of a table with
/// <c>&lt;!-- run: last column --&gt;</c> above it.
/// </summary>
/// <param name="Place">The file, and the line where the block begins.</param>
/// <param name="Before">What is run first, as <c>&lt;!-- before: ... --&gt;</c> above the block says; empty for
/// nothing.</param>
/// <param name="Commands">The commands, each with its line breaks.</param>
internal sealed partial record CommandBlock(string Place, string Before, IReadOnlyList<string> Commands)
{
    /// <summary>
    /// Gets the class of tests that <c>&lt;!-- run by: CLASS --&gt;</c> names, for a block that needs other hosts than
    /// those of the demonstration; otherwise null.
    /// </summary>
    public string? RunBy { get; init; }

    /// <summary>Gets the second-level heading above a block of shell; empty before the first one.</summary>
    public string Section { get; init; } = string.Empty;

    /// <summary>
    /// Reads the blocks of a document, without those that are not run, as <c>&lt;!-- not run: REASON --&gt;</c> says.
    /// </summary>
    public static IEnumerable<CommandBlock> Read(string root, string file)
    {
        var text = File.ReadAllText(Path.Combine(root, file));
        foreach (Match block in Blocks().Matches(text))
        {
            if (block.Groups["mark"].Value == "not run")
            {
                continue;
            }

            var line = text[..block.Groups["code"].Index].Count(c => c == '\n');
            var commands = block.Groups["code"].Value.Replace("\\\n", "\\\0", StringComparison.Ordinal).Split('\n')
                .Select(command => command.Replace('\0', '\n').Trim()).Where(command => command.Length > 0);
            var said = block.Groups["said"].Value;
            var section = Headings().Match(text[..block.Index]).Groups["title"].Value;
            yield return block.Groups["mark"].Value == "run by"
                ? new CommandBlock($"{file}:{line}", string.Empty, [.. commands]) { RunBy = said, Section = section }
                : new CommandBlock($"{file}:{line}", said, [.. commands]) { Section = section };
        }

        foreach (Match table in Tables().Matches(text))
        {
            var line = text[..table.Groups["rows"].Index].Count(c => c == '\n');
            var commands = LastCells().Matches(table.Groups["rows"].Value).Select(cell => cell.Groups["command"].Value);
            yield return new CommandBlock($"{file}:{line}", string.Empty, [.. commands]);
        }
    }

    [GeneratedRegex("^## (?<title>.+)$", RegexOptions.Multiline | RegexOptions.RightToLeft)]
    private static partial Regex Headings();

    [GeneratedRegex(@"^<!-- run: last column -->\n\|.*\n\| ---.*\n(?<rows>(?:\|.*\n)+)", RegexOptions.Multiline)]
    private static partial Regex Tables();

    [GeneratedRegex(@"`(?<command>[^`]+)` \|$", RegexOptions.Multiline)]
    private static partial Regex LastCells();

    [GeneratedRegex(
        @"(?:^ *<!-- (?<mark>before|not run|run by): (?<said>.*) -->\n)?^ *```sh\n(?<code>(?s:.*?))^ *```$",
        RegexOptions.Multiline)]
    private static partial Regex Blocks();
}
