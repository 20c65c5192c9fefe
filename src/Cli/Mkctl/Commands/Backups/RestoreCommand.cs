using System.CommandLine;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>
/// <c>mkctl restore</c>: begins a new cluster with what a backup holds. The daemon's own program does it, which knows
/// the node's settings.
/// </summary>
internal sealed class RestoreCommand : ClusterCommand
{
    private readonly Argument<string> _file = new("FILE") { Description = "The backup." };
    private readonly Option<string?> _token = new("--token")
    {
        Description =
            "Distinguishes the new cluster from the old one, and must be the same on each node. Required if you "
            + "restore the same backup again.",
    };

    private readonly Option<string[]> _members = new("--member")
    {
        Description =
            "A member of the new cluster. Repeat it for each member, identically on each node. Default: the "
            + "members in the backup if nodes have joined or left, and otherwise the initial-cluster setting.",
        HelpName = "NAME=ID@HOST:PORT",
    };

    private readonly Option<bool> _hold = new("--hold")
    {
        Description =
            "Do every step: check the backup, stop the old core, set its log aside, and start the new core. The new "
            + "cluster starts, stops and fences nothing until 'mkctl resume'.",
    };

    private readonly Option<string?> _node = new("--node")
    {
        Description = "The node that this host is, if it was reinstalled and has no settings. Default: its host name.",
        HelpName = "NAME",
    };

    private readonly PassphraseOption _passphrase = new("Open the backup's own keys with their passphrase.");
    private readonly LocalDaemon _daemon = new();

    /// <summary>Creates the command.</summary>
    public RestoreCommand(CommandEnvironment environment)
        : base("restore", "Create a new cluster from a backup; run this on each node.", environment)
    {
        Add(_file);
        Add(_hold);
        Add(_passphrase);
        Add(_node);
        Add(_token);
        Add(_members);
        _daemon.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl restore /var/backups/vmcluster.mkb --hold", "On each node; then 'mkctl resume' on one."),
        ("mkctl restore all.mkb --hold --passphrase-file -", "On a reinstalled host, which has lost its keys."),
        ("mkctl restore last.mkb --hold --member vapp1=1@10.20.1.1:7400",
            "Restores the cluster with the only surviving machine as its member."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        List<string> arguments = ["restore", Path.GetFullPath(session.Value(_file))];
        arguments.AddRange(session.Value(_hold) ? ["--hold"] : []);
        arguments.AddRange(session.Value(_token) is { } token ? ["--token", token] : []);
        arguments.AddRange((session.Value(_members) ?? []).SelectMany(member => new[] { "--member", member }));
        arguments.AddRange(session.Value(_node) is { } node ? ["--node", node] : []);
        var done = await _daemon.RunAsync(session, arguments, _passphrase.Read(session), cancellation);
        if (session.Value(_hold))
        {
            var byHand = await CoreService.StartAsync(_daemon.SettingsFile(session), wanted: true, cancellation);
            done += $"{byHand ?? "The core is running, and leaves all services as they are."}\n"
                + "When every member is restored, run: mkctl resume\n";
        }

        session.Print(
            StructuredResult.Of(("result", done.Trim())), [session.Value(_file)], () => session.Out.Write(done));
        return ExitCodes.Ok;
    }
}
