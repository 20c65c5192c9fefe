using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl cluster stop</c> and <c>start</c>: takes all nodes out of service at once, or back into it.</summary>
internal sealed class ClusterSwitchCommand : ClusterCommand
{
    private readonly WaitOption _wait = new();
    private readonly bool _stops;

    /// <summary>Creates the command.</summary>
    public ClusterSwitchCommand(bool stops, CommandEnvironment environment)
        : base(
            stops ? "stop" : "start",
            stops
                ? "Stop all resources in order and take every node out of service; the hosts can then be switched off in any order."
                : "Take every node back into service; resources start again.",
            environment)
    {
        _stops = stops;
        _wait.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        _stops
            ? ("mkctl cluster stop --wait", "Before the power of the room is switched off.")
            : ("mkctl cluster start --wait", "Not needed after a boot: each host takes its node back into service."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (_stops)
        {
            CheckCanStop(await session.ReadStatusAsync("Asking for the status", cancellation));
        }

        var doing = _stops ? "Stopping the cluster" : "Starting the cluster";
        var answer = await session.CallAsync(
            doing,
            (invoker, options) => new OperationService.OperationServiceClient(invoker).SetLeaveAsync(
                new SetLeaveRequest { AllNodes = true, Leave = _stops }, options),
            cancellation);
        var done = $"The cluster {Name}s: follow it with 'mkctl status'.";
        if (_wait.IsGiven(session))
        {
            await WaitOption.UntilAsync(session, doing, Missing, cancellation);
            done = _stops ? "Nothing runs any more; all hosts may be switched off." : "All nodes are online.";
        }

        session.Print(answer, ["Cluster/cluster"], () => session.Out.WriteLine(done));
        return ExitCodes.Ok;
    }

    /// <summary>The cluster would wait for ever for what it must not touch.</summary>
    private static void CheckCanStop(GetStatusResponse status)
    {
        var inMaintenance = status.Nodes.Where(node => node.Maintenance || status.Maintenance).Select(node => node.Name).ToList();
        var untouched = status.Resources
            .Where(resource => resource.Nodes.Count > 0 && (!resource.Managed || resource.Nodes.Any(inMaintenance.Contains)))
            .Select(resource => resource.Name).ToList();
        if (untouched.Count > 0)
        {
            throw new CommandFailure(
                ExitCodes.Refused, "Some resources are unmanaged or in maintenance, and would not stop; nothing was changed.",
                "Stop them by hand, or use 'mkctl manage' or 'mkctl maintenance off' first.", untouched);
        }
    }

    private string? Missing(GetStatusResponse status) => status.Nodes
        .Select(node => (node.Name, Why: (_stops ? NodeSwitch.Down : NodeSwitch.Up).Missing(status, node)))
        .Where(node => node.Why is not null).Select(node => $"{node.Name}: {node.Why}").FirstOrDefault();
}
