using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Upgrades;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl node upgrade</c>: replaces the core of each node in turn while everything runs.</summary>
internal sealed class NodeUpgradeCommand : ClusterCommand
{
    private readonly Argument<string[]> _nodes = new("NODE")
    {
        Description = "Nodes to upgrade. Default: all, the leader last.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _program = new("--program")
    {
        Description =
            "Path of the new core on the nodes. Default: the path of the running core, which a package upgrade has "
            + "replaced.",
        HelpName = "PATH",
    };

    private readonly Option<TimeSpan?> _patience = OptionValues.Duration(
        "--wait", "How long a node may take to become healthy again. Default: 2m.");

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Only show what this version would stop or move, and which of its changes concern the cluster.",
    };

    /// <summary>Creates the command.</summary>
    public NodeUpgradeCommand(CommandEnvironment environment)
        : base(
            "upgrade", "Replace the core of one node after another; resources and drivers keep running.", environment)
    {
        Add(_nodes);
        Add(_program);
        Add(_patience);
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl node upgrade", "After the package was upgraded on every node."),
        ("mkctl node upgrade vapp2 --program /opt/mk-2/microkerneld", "One node, to another program."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_dryRun))
        {
            var (status, moves) = await PreviewAsync(session, cancellation);
            RollingUpgrade.CheckNames(session.OptionalValue(_nodes) ?? [], status);
            session.Print(
                status, [], () => session.Out.WriteLine(moves ??
                    "The new scheduler would not stop or move any resource."));
            return ExitCodes.Ok;
        }

        try
        {
            if ((await PreviewAsync(session, cancellation)).Moves is { } moves)
            {
                session.Remark(moves);
            }
        }
        catch (Exception e) when (e is CommandFailure { ExitCode: not ExitCodes.Refused } or FormatException)
        {
            session.Remark($"It is not known what the new scheduler would move: {e.Message}");
        }

        var upgrade = new RollingUpgrade(
            ask => WaitOption.TryStatusAsync(session, ask),
            (node, ask) => session.CallAsync(
                $"Upgrading {node}",
                (invoker, options) => new NodeDriverService.NodeDriverServiceClient(invoker).UpgradeCoreAsync(
                    new UpgradeCoreRequest { Node = node, Program = session.Value(_program) ?? string.Empty }, options),
                ask),
            session.Terminal.Time, session.Value(_patience) ?? TimeSpan.FromMinutes(2),
            line => session.Remark(line));
        var done = await upgrade.RunAsync(session.OptionalValue(_nodes) ?? [], cancellation);
        var last = await WaitOption.TryStatusAsync(session, cancellation)
            ?? throw new CommandFailure(ExitCodes.Unreachable, "The status cannot be read.");
        session.Print(last, done.Select(node => $"Node/{node}"), () => session.Out.WriteLine(
            RollingUpgrade.Summary(done, last, VersionCommand.Own)));
        return ExitCodes.Ok;
    }

    private static async Task<(GetStatusResponse Status, string? Moves)> PreviewAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var listed = await session.ReadAsync(
            "Reading",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).ListAsync(new ListRequest(), options),
            cancellation);
        var status = await session.ReadStatusAsync("Reading", cancellation);
        UpgradeNotes.CheckVersions(status);
        foreach (var note in UpgradeNotes.Of(listed.Objects, status))
        {
            session.Remark(note);
        }

        var lines = UpgradePreview.Disturbances([.. listed.Objects], status);
        return (status, lines.Count == 0 ? null : $"When a new core leads, it would {string.Join("; ", lines)}.");
    }
}
