using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>--passphrase-file</c>: a passphrase is never on a command line.</summary>
internal sealed class PassphraseOption : Option<string?>
{
    public const string Flag = "--passphrase-file";
    private const string Key = "passphrase";

    public PassphraseOption(string purpose)
        : base(Flag)
    {
        Description = $"{purpose} It is the first line of this file; '-' asks for it, or reads standard input.";
        HelpName = "PATH";
    }

    public static string ReadFile(string path) =>
        File.Exists(path) && File.ReadLines(path).FirstOrDefault() is { Length: > 0 } line
            ? line
            : throw CommandFailure.Usage(Flag, path, "a file with the passphrase in its first line");

    /// <summary>Returns the passphrase; null without the option. A new one is typed twice.</summary>
    public string? Read(CommandSession session, bool isNew = false)
    {
        var path = session.Value(this);
        if (path != "-")
        {
            return path is null ? null : ReadFile(path);
        }

        var typed = SecretOption.Ask(session, "the backup", [Key])[Key];
        var isMistyped = isNew && session.Terminal.InIsTerminal
            && SecretOption.Ask(session, "the backup, once more", [Key])[Key] != typed;
        return isMistyped ? throw new CommandFailure(ExitCodes.Usage, "The two passphrases differ.") : typed;
    }
}
