using System.CommandLine;
using Microkernel.Core.Configuration;

namespace Microkernel.Core.Restoring;

/// <summary><c>microkerneld verify-backup</c>: reads and decrypts a backup as a restore would.</summary>
internal sealed class VerifyCommand(Func<ParseResult, SettingSources> settings)
    : BackupCommand("verify-backup", "Check that a backup is intact and can be decrypted.", "the check failed")
{
    protected override Task RunAsync(ParseResult parsed, string file, string? passphrase)
    {
        var backup = new OpenedBackup(file, passphrase);
        var keys = backup.NeededKeys(() => settings(parsed).Load().Pki);
        var nodes = backup.State.OfKind(V1.Object.SpecOneofCase.Node).Select(node => node.Metadata.Name);
        Console.WriteLine($"{file} is intact: revision {backup.File.Revision}, nodes {string.Join(", ", nodes)}.");
        Console.WriteLine(
            keys.Count == 0 ? "Nothing in it is encrypted."
            : backup.Keys is not null ? "The keys that it holds decrypt all of its secrets."
            : KeyEnvelope.IsIn(file) ? "This host's keys decrypt it. To check its own keys, give --passphrase-file."
            : "This host's keys decrypt it. It holds no keys of its own.");
        return Task.CompletedTask;
    }
}
