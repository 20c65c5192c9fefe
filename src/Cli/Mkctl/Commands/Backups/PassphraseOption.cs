using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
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

    /// <summary>
    /// Returns the first line of a file that backups already depend on. Bytes that are not UTF-8 are part of their key.
    /// </summary>
    public static string ReadInUse(string path) =>
        File.Exists(path) && File.ReadLines(path).FirstOrDefault() is { Length: > 0 } line ? line : throw Missing(path);

    /// <summary>Returns the passphrase; null without the option. A new one is typed twice.</summary>
    public string? Read(CommandSession session, bool isNew = false)
    {
        var path = session.Value(this);
        if (path != "-" || !session.Terminal.InIsTerminal)
        {
            return path is null ? null : path == "-" || isNew ? ReadText(session, path) : ReadInUse(path);
        }

        var typed = InputValues.Ask(session.Terminal, isNew ? [Key, $"repeated {Key}"] : [Key], "the backup");
        return typed[0] == typed[^1]
            ? typed[0]
            : throw new CommandFailure(ExitCodes.Usage, "The two passphrases differ.");
    }

    /// <summary>Writes a random passphrase, but never over one that earlier backups may need.</summary>
    public void CreateIfMissing(CommandSession session)
    {
        var path = session.Value(this);
        if (path is null or "-")
        {
            throw CommandFailure.Usage(Flag, path ?? "", "the path of a file for the passphrase");
        }

        if (File.Exists(path))
        {
            return;
        }

        using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        file.Write(Encoding.ASCII.GetBytes($"{RandomNumberGenerator.GetHexString(48, lowercase: true)}\n"));
        file.Flush(flushToDisk: true);
        session.Remark($"Wrote a new passphrase to {path}. Keep a copy of it outside the cluster.");
    }

    private static string ReadText(CommandSession session, string path)
    {
        using var stream = path == "-" ? session.Terminal.In : File.Exists(path) ? File.OpenRead(path) : Stream.Null;
        var name = path == "-" ? Terminal.InName : path;
        if (InputText.ReadLines(stream, name, Limits.InputCharacters) is not [{ Length: > 0 } first, .. var rest])
        {
            throw Missing(path);
        }

        if (rest.Length > 0)
        {
            session.Remark($"warning: {name} has several lines, and only the first is the passphrase.", Tone.Warning);
        }

        return first;
    }

    private static CommandFailure Missing(string path) =>
        CommandFailure.Usage(Flag, path, "a file with the passphrase in its first line");
}
