using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl fence confirm</c>: records an operator's confirmation that a node is off.</summary>
internal sealed class FenceConfirmCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "Node that is off." };

    private readonly Option<bool> _isOff = new("--i-know-it-is-off")
    {
        Description = "Do not ask for the node's name. Required without a terminal.",
    };

    private readonly Option<bool> _force = new(Force)
    {
        Description = "Confirm even if a fence device says \"on\", as an outlet does after the cords were pulled.",
    };

    /// <summary>Creates the command.</summary>
    public FenceConfirmCommand(CommandEnvironment environment)
        : base(
            "confirm",
            "Confirm that a node is off, so that its resources start elsewhere. If the node is still running, data "
            + "is lost.",
            environment)
    {
        Add(_node);
        Add(_isOff);
        Add(_force);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl fence confirm vapp2", "Asks you to type the node's name."),
        ("mkctl fence confirm vapp2 --i-know-it-is-off", "Skips the confirmation, for use in scripts."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new ConfirmFencedRequest { Node = session.Value(_node), Force = session.Value(_force) };
        if (!session.Value(_isOff) && !Confirmation.Confirms(
            session,
            $"The resources of {request.Node} will start elsewhere. If it is still running, data is lost.\nMake "
            + "sure that it is off, then type its name: ",
            request.Node, "--i-know-it-is-off"))
        {
            session.Remark("Nothing was done.");
            return ExitCodes.Failed;
        }

        var answer = await session.CallAsync(
            $"Recording that {request.Node} is off",
            (invoker, options) =>
                new OperationService.OperationServiceClient(invoker).ConfirmFencedAsync(request, options),
            cancellation);
        session.Print(
            answer, [$"Node/{request.Node}"],
            () => session.Out.WriteLine($"{request.Node} is recorded as off; its resources can now start elsewhere."));
        return ExitCodes.Ok;
    }
}
