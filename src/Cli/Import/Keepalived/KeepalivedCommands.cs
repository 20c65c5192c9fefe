using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Keepalived;

/// <summary>Turns keepalived's commands, which it splits into words itself, into those of a shell.</summary>
internal static partial class KeepalivedCommands
{
    public const string EndsDaemon =
        "stopping keepalived no longer moves an address; a check must exit with 1 instead, and have no weight";

    /// <summary>keepalived runs scripts as the first that a host has (keepalived.conf(5), script_user).</summary>
    private const string DefaultUsers = "keepalived_script,root";

    /// <summary>Removes one level of quotes and escapes from a word.</summary>
    public static string Unquoted(string word) => QuoteOrEscape().Replace(
        word, part => Unescaped(part.Value[0] == '\\' ? part.Value : part.Value[1..^1]));

    public static string ForShell(string command, SourceElement from, ImportContext context)
    {
        if (StopsKeepalived(command))
        {
            context.Say(NoCounterpart, from, EndsDaemon);
        }

        var words = Word().Matches(command).Select(word => word.Value).ToList();
        var needsShell = words is ["exit" or "if" or "[[" or "!", ..] || words.Exists(ShellOperator().IsMatch);
        if (!needsShell)
        {
            return string.Join(' ', words.Select(Unquoted).Select(Quoted));
        }

        context.Say(
            ChangedMeaning, from,
            "the command is written for a shell, so one runs it; keepalived 2 takes signs such as | for arguments");
        var needsBash = command.Contains("/dev/tcp/", StringComparison.Ordinal) || words.Contains("[[")
            || command.Contains("&>", StringComparison.Ordinal);
        return needsBash ? $"bash -c {Quoted(command)}" : command;
    }

    /// <summary>Returns who runs a script, as USER or USER:GROUP; null for root.</summary>
    public static string? UserOf(string[]? own, List<SourceElement> files)
    {
        var global = files.SelectMany(file => file.TakeChildren("global_defs"))
            .Select(block => block.Setting("script_user")).FirstOrDefault();
        var user = own is [_, ..] ? own : global;
        return user switch
        {
            null or [] => DefaultUsers,
            ["root"] or ["root", "root"] => null,
            _ => string.Join(':', user.Take(2)),
        };
    }

    public static bool StopsKeepalived(string line) =>
        line.Contains("keepalived", StringComparison.Ordinal) && Stop().IsMatch(line);

    private static string Unescaped(string text) => Escape().Replace(text, escape => escape.Value[1] switch
    {
        't' => "\t",
        'n' => "\n",
        'r' => "\r",
        _ => escape.Value[1..],
    });

    private static string Quoted(string word) =>
        PlainWord().IsMatch(word) ? word : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    [GeneratedRegex("""\\.|"(\\.|[^"\\])*"|'(\\.|[^'\\])*'""")]
    private static partial Regex QuoteOrEscape();

    [GeneratedRegex("""(\\.|"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|\S)+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"\\.")]
    private static partial Regex Escape();

    [GeneratedRegex(@"^(\||&&|[12&]?>|<|`|\$\()|(?<!\\)[;|]$")]
    private static partial Regex ShellOperator();

    [GeneratedRegex(@"^[\w@%+=:,./-]+\z")]
    private static partial Regex PlainWord();

    [GeneratedRegex(@"\b(stop|p?kill|killall)\s(?!-0)[^;&|]{0,80}\bkeepalived(?![\w/])|\bkeepalived\s+stop\b")]
    private static partial Regex Stop();
}
