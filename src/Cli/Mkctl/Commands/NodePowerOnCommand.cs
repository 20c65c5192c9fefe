using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl node power-on</c>: switches a host on by its fence devices.</summary>
internal sealed class NodePowerOnCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "Node whose host is off." };

    /// <summary>Creates the command.</summary>
    public NodePowerOnCommand(CommandEnvironment environment)
        : base("power-on", "Power a host on through its fence devices. This needs no quorum.", environment) =>
        Add(_node);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl node power-on vapp2", "After vapp2 was fenced. It joins by itself when it has booted.")];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = session.Value(_node);
        PowerOnResponse answer;
        try
        {
            answer = await session.CallAsync(
                $"Powering {node} on",
                (invoker, options) =>
                    new OperationService.OperationServiceClient(invoker).PowerOnAsync(new() { Node = node }, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Conflict)
        {
            throw new CommandFailure(
                ExitCodes.Failed, e.Message, "Check the fence devices, or switch the host on by hand.", e.Details);
        }

        session.Print(answer, [$"Node/{node}"], () => session.Out.WriteLine(answer.Devices.Count == 0
            ? $"{node} is on already."
            : $"{node} was powered on by {string.Join(" and ", answer.Devices)}: follow it with 'mkctl status'."));
        return ExitCodes.Ok;
    }
}
