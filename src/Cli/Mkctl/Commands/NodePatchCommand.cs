using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Drills;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;
using Microkernel.Workflows;
using Duration = Google.Protobuf.WellKnownTypes.Duration;

namespace Microkernel.Cli.Commands;

/// <summary>
/// <c>mkctl node patch</c>: runs a command on each host and reboots it, while the services run on the others.
/// </summary>
internal sealed class NodePatchCommand : ClusterCommand
{
    private readonly Argument<string[]> _command = new("COMMAND")
    {
        Description =
            "After '--': the program to run as root on each host, and its arguments. It has no terminal and no input.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _nodes =
        new("--node") { Description = "Only this host; may be repeated. Default: all.", HelpName = "NODE" };

    private readonly Option<bool> _noReboot = new("--no-reboot") { Description = "Do not reboot the hosts." };

    private readonly Option<string?> _reboot = new("--reboot-command")
    {
        Description = "Shell command that reboots a host. Default: systemctl reboot.",
        HelpName = "LINE",
    };

    private readonly Option<bool> _allowWarnings = new("--allow-warnings")
    {
        Description = "Continue if the drill has only warnings, or cannot check something.",
    };

    private readonly Option<TimeSpan?> _patience = OptionValues.Duration(
        "--wait", "Time limit for each of the command, the reboot and the resync. Default: 1h.");

    private readonly Option<bool> _yes = new("--yes",
        "-y")
    { Description = "Do not ask for confirmation. Required without a terminal." };

    /// <summary>Creates the command.</summary>
    public NodePatchCommand(CommandEnvironment environment)
        : base(
            "patch",
            "Patch one host at a time: run a drill, drain the host, run a command, reboot, and wait for the "
            + "resync. Stops at the first problem.",
            environment)
    {
        Add(_command);
        Add(_nodes);
        Add(_noReboot);
        Add(_reboot);
        Add(_allowWarnings);
        Add(_patience);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl node patch -- sh -c 'apt-get update && apt-get -y dist-upgrade'", "Upgrades and reboots all hosts."),
        ("mkctl node patch --node vapp2 --no-reboot -- dnf -y upgrade postgresql", "One host, without a reboot."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(10);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_noReboot) && session.Value(_reboot) is { } unused)
        {
            throw CommandFailure.Usage("--reboot-command", unused, "nothing, as --no-reboot is given");
        }

        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        var own = await DrillCalls.OwnNodeAsync(session, status, cancellation);
        if (own is not null && !session.IsClusterNamed && Environment.IsPrivilegedProcess)
        {
            // A saved context may name only hosts that reboot before this one.
            session.ConnectTo(session.Terminal.LocalCore);
        }

        // This host comes last, because its reboot ends the command.
        var order = PatchOrder.Of(status, session.Value(_nodes) ?? []).OrderBy(node => node == own).ToList();
        var patch = new PatchJob
        {
            Command = { session.Value(_command) },
            Nodes = { order },
            NoReboot = session.Value(_noReboot),
            RebootCommand = session.Value(_reboot) ?? "",
            AllowWarnings = session.Value(_allowWarnings),
        };
        var question = $"{string.Join(", then ", order)}: each is emptied, runs the command"
            + $"{(patch.NoReboot ? "" : " and reboots")}. Begin? [y/N] ";
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, "y", "--yes"))
        {
            session.Remark("Nothing was done.");
            return ExitCodes.Failed;
        }

        var timeout = Duration.FromTimeSpan(session.Value(_patience) ?? TimeSpan.FromHours(1));
        await new JobClient(session) { OwnNode = own }
            .RunAsync(new JobSpec { Patch = patch, PhaseTimeout = timeout }, cancellation);
        session.Print(
            await session.ReadStatusAsync("Asking for the status", cancellation), order.Select(node => $"Node/{node}"),
            () => session.Out.WriteLine($"{string.Join(", ", order)} patched, and back in service."));
        return ExitCodes.Ok;
    }
}
