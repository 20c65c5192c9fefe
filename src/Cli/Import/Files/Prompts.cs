using System.Text;
using System.Text.RegularExpressions;

namespace Microkernel.Import.Files;

/// <summary>
/// Reads what was copied from a terminal. Where commands behind the prompts configure a cluster, they are the file and
/// what they printed is dropped; else what was printed is the file. Lines keep their numbers.
/// </summary>
internal static partial class Prompts
{
    /// <summary>Returns the content without prompts; itself where it does not begin with one.</summary>
    public static ReadOnlyMemory<byte> Remove(ReadOnlyMemory<byte> content)
    {
        if (FormatDetector.FirstLine(content) is not { } first || !Prompt().IsMatch(first))
        {
            return content;
        }

        var lines = Encoding.UTF8.GetString(content.Span).Split('\n');
        var (typed, printed) = (new StringBuilder(), new StringBuilder());
        var continues = false;
        foreach (var line in lines)
        {
            var prompt = continues ? Continuation().Match(line) : Prompt().Match(line);
            var command = prompt.Success ? line[prompt.Length..] : string.Empty;
            typed.Append(command).Append('\n');
            printed.Append(prompt.Success ? string.Empty : line).Append('\n');
            continues = command.TrimEnd().EndsWith('\\');
        }

        var configures = FormatDetector.IsScript(typed.ToString()) || lines.Any(line => InCrmShell().IsMatch(line));
        return Encoding.UTF8.GetBytes((configures ? typed : printed).ToString());
    }

    // [root@east ~]#, root@east:~#, east:~ #, $, crm(live)configure#
    [GeneratedRegex(
        @"^[ \t]*(\[\S+@[^\]]+\] ?[#$]|\S+@[\w.-]+:\S* ?[#$]|[\w.-]+:[~/]\S* ?[#$]|\$|crm\([^)]*\)\w*#)([ \t]+|\r?$)")]
    private static partial Regex Prompt();

    [GeneratedRegex(@"^crm\([^)]*\)configure# *primitive ")]
    private static partial Regex InCrmShell();

    [GeneratedRegex(@"^(\s*> ?)?")]
    private static partial Regex Continuation();
}
