using System.CommandLine;
using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl backup</c>: writes all that the cluster knows, as of one moment, to a file.</summary>
internal sealed class BackupCommand : ClusterCommand
{
    private readonly Argument<string> _file = new("FILE") { Description = "File to write, which must not exist yet." };
    private readonly Option<bool> _stale = new("--stale")
    {
        Description = "Save this node's copy, which may be out of date. Use this if there is no quorum.",
    };

    private readonly PassphraseOption _passphrase = new("Add this node's keys and settings under a passphrase.");
    private readonly Option<bool> _createPassphrase = new("--create-passphrase")
    {
        Description = $"Write a random passphrase to the {PassphraseOption.Flag} if that does not exist yet.",
    };

    private readonly LocalDaemon _daemon = new();

    /// <summary>Creates the command.</summary>
    public BackupCommand(CommandEnvironment environment)
        : base("backup", "Save a consistent snapshot of the running cluster's state to a file.", environment)
    {
        Add(_file);
        Add(_stale);
        Add(_passphrase);
        Add(_createPassphrase);
        _daemon.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl backup /var/backups/vmcluster.mkb", "Only its owner can read the file, because it contains secrets."),
        ("mkctl backup all.mkb --passphrase-file /root/passphrase", "On a node: this file alone restores the cluster."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var path = Path.GetFullPath(session.Value(_file));
        if (File.Exists(path))
        {
            throw new CommandFailure(ExitCodes.Failed, $"{path}: the file exists already; nothing was written.",
                "Choose another name, or move the existing file.");
        }

        if (session.Value(_createPassphrase))
        {
            _passphrase.CreateIfMissing(session);
        }

        var passphrase = _passphrase.Read(session, isNew: true);
        if (!session.Value(_stale))
        {
            await BackupDownload.RequireNewestAsync(session, cancellation);
        }

        var revision = await BackupDownload.SaveAsync(session, path, AddKeysAsync, cancellation);
        var bytes = new FileInfo(path).Length;
        var keys = passphrase is null ? "" : "with keys, ";
        session.Print(
            StructuredResult.Of(("file", path), ("bytes", bytes), ("revision", revision)), [path],
            () => session.Out.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{path}: {bytes:n0} bytes, revision {revision}, {keys}checked.")));
        return ExitCodes.Ok;

        Task AddKeysAsync(string draft) => passphrase is null
            ? Task.CompletedTask
            : _daemon.RunAsync(session, ["add-keys", draft], passphrase, cancellation);
    }
}
