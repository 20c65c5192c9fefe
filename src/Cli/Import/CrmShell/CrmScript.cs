using System.Text.RegularExpressions;
using Microkernel.Import.Shell;

namespace Microkernel.Import.CrmShell;

/// <summary>
/// Finds the commands of the crm shell in a shell script: arguments of <c>crm</c>, and here-documents.
/// </summary>
internal static partial class CrmScript
{
    // Notes on what to type have such lines between the shell's.
    private static readonly string[] OwnLines =
    [
        "primitive", "rsc_template", "group", "clone", "ms", "master", "monitor", "location", "colocation",
        "collocation",
            "order",
        "property", "rsc_defaults", "op_defaults", "node", "fencing_topology", "tag", "xml", "rsc_ticket", "configure",
        "commit", "modgroup",
    ];

    /// <summary>Tells whether a text is a script for sh, rather than a file of the crm shell.</summary>
    public static bool Is(string text) => Call().IsMatch(text);

    /// <summary>Returns the commands; those of other programs have no words.</summary>
    public static IEnumerable<(CrmCommand? Own, ShellCommand Call)> Read(string text)
    {
        // $id and $role are attributes of the crm shell, which scripts often write without the backslash that they
        // need.
        foreach (var call in ShellScript.Read(text, OwnLines, "id", "role"))
        {
            var isCrm = call.Program == "crm"
                && call.Words is not [_, { Text: "status" or "cluster" or "report" or "--version" }, ..]
                && call.Words is not [_, { Text: "resource" }, { Text: "cleanup" or "refresh" or "status" }, ..];
            if (call.Input.Count > 0 && (isCrm || call.Words.Count == 0
                || call.Input.Any(line => Declaration().IsMatch(line.Text))))
            {
                var commands = CrmWords.Read(call.Input).Commands;
                foreach (var (index, command) in commands.Index())
                {
                    yield return (index == 0 ? command with { Comments = [.. call.Comments, .. command.Comments] }
                        : command, call);
                }
            }
            else if (isCrm && call.IsFed && call.Words.Skip(1).All(word => word.Text is "configure" or ['-', ..]))
            {
                yield return (CrmWords.Of(call with { Damage = call.Words[0].Wrong(OtherCommands.NotFollowed) }), call);
            }
            else
            {
                yield return (isCrm ? CrmWords.Of(call) : null, call);
            }
        }
    }

    [GeneratedRegex(
        @"^[^#\n]{0,200}?((?<![\w.""'-])crm[ \t]+(-\S+[ \t]+)*(configure\b|<<)|\|[ \t]*(sudo[ \t]+)?crm\s)",
        RegexOptions.Multiline)]
    private static partial Regex Call();

    [GeneratedRegex(@"^\s*(primitive|colocation|location|order|property|rsc_defaults)\s")]
    private static partial Regex Declaration();
}
