using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.Model;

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

    /// <summary>Returns the first line of a file, or of standard input for "-".</summary>
    public static string ReadFile(CommandSession session, string path)
    {
        using var stream = path == "-" ? session.Terminal.In : File.Exists(path) ? File.OpenRead(path) : Stream.Null;
        var name = path == "-" ? Terminal.InName : path;
        if (InputText.ReadLines(stream, name, Limits.InputCharacters) is not [{ Length: > 0 } first, .. var rest])
        {
            throw CommandFailure.Usage(Flag, path, "a file with the passphrase in its first line");
        }

        if (rest.Length > 0)
        {
            session.Remark($"warning: {name} has several lines, and only the first is the passphrase.", Tone.Warning);
        }

        return first;
    }

    /// <summary>Returns the passphrase; null without the option. A new one is typed twice.</summary>
    public string? Read(CommandSession session, bool isNew = false)
    {
        var path = session.Value(this);
        if (path != "-" || !session.Terminal.InIsTerminal)
        {
            return path is null ? null : ReadFile(session, path);
        }

        var typed = InputValues.Ask(session.Terminal, isNew ? [Key, $"repeated {Key}"] : [Key], "the backup");
        return typed[0] == typed[^1]
            ? typed[0]
            : throw new CommandFailure(ExitCodes.Usage, "The two passphrases differ.");
    }
}
