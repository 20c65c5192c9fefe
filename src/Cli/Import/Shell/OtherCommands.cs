using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>What the report says of a script's commands beside those that configure the cluster.</summary>
internal static partial class OtherCommands
{
    /// <summary>What is to say of a command that depends on a condition.</summary>
    public const string Conditional =
        "it depends on a condition, and the file is not executed: it is imported as if the condition held";

    /// <summary>What is to say of a command whose changes are lost.</summary>
    public const string NotFollowed =
        "it configures the cluster in a way that is not followed; write what it does as commands of this script";

    /// <summary>The name of their elements.</summary>
    public const string Name = "script";

    /// <summary>What is to say of one that has nothing to do with the configuration.</summary>
    public const string NotRun = "another command of the script; nothing of the file is run";

    /// <summary>
    /// Returns the element that stands for one. It shows the program alone: arguments may be passwords.
    /// </summary>
    public static SourceElement ToElement(ShellCommand command) => new(Name, command.Line, 1, SourceStyle.Commands)
    {
        Shown = command.Program.Length is > 0 and <= 60 && !command.Program.Contains('=') ? command.Program : "command",
        Damage = command.Words.Count == 0 || command.Written.Length == 0 ? command.Damage?.Message
            : command.Program is not ("echo" or "printf" or "logger")
                && command.Input.Select(line => line.Text).Prepend(command.Written).Any(Configures().IsMatch)
                ? NotFollowed
                : null,
        Oddity = command.Program == "exit" ? "the script may end here; what follows is imported as if it did not"
            : RunsOthers(command.Program) ? "the commands that it runs, and the variables that they set, are not read"
            : null,
    };

    /// <summary>Tells whether a program runs further commands in the script's own shell.</summary>
    public static bool RunsOthers(string program) => program is "source" or "." or "eval";

    /// <summary>Tells whether a word has the output of a command that changes the cluster.</summary>
    public static bool ConfiguresWithin(string word) => Substitution().IsMatch(word);

    [GeneratedRegex(@"(\$\(|`)\s*(sudo\s+)?(pcs|crm)\s[^|)`]{0,200}\b(create|add|set|update|primitive|then)\s")]
    private static partial Regex Substitution();

    [GeneratedRegex(
        @"\b(pcs\s+(-f\s+\S+\s+)?(resource|stonith|constraint|property|cluster\s+setup)|crm\s+(-F\s+)?configure|cibadmin\s+(-[CRMD]|--(create|replace|modify|delete)))\b")]
    private static partial Regex Configures();
}
