using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl backups verify</c>: needs no running cluster.</summary>
internal sealed class BackupsVerifyCommand : ClusterCommand
{
    private readonly Argument<string> _file = new("FILE") { Description = "The backup." };
    private readonly PassphraseOption _passphrase = new("Open the backup's own keys with their passphrase.");
    private readonly LocalDaemon _daemon = new();

    public BackupsVerifyCommand(CommandEnvironment environment)
        : base("verify", "Check that a backup is intact, and that all of its secrets can be decrypted.", environment)
    {
        Add(_file);
        Add(_passphrase);
        _daemon.AddTo(this);
    }

    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl backups verify all.mkb --passphrase-file -", "Also shows that you know the passphrase."),
    ];

    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var path = Path.GetFullPath(session.Value(_file));
        var found = await _daemon.RunAsync(session, ["verify-backup", path], _passphrase.Read(session), cancellation);
        session.Print(StructuredResult.Of(("result", found.Trim())), [path], () => session.Out.Write(found));
        return ExitCodes.Ok;
    }
}
