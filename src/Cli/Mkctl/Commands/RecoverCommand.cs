using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl recover</c>: one of two nodes continues alone on an operator's confirmation.</summary>
internal sealed class RecoverCommand : ClusterCommand
{
    private readonly Option<bool> _othersAreOff = new("--i-know-the-others-are-off")
    {
        Description = "Confirm that every other node is powered off, and will stay off until it can rejoin.",
    };

    private readonly Option<bool> _force = new(Force)
    {
        Description = "Continue even if a fence device says \"on\", as an outlet does after the cords were pulled.",
    };

    /// <summary>Creates the command.</summary>
    public RecoverCommand(CommandEnvironment environment)
        : base(
            "recover",
            "Let this node continue alone if the other of two nodes does not return from a power failure. If that "
            + "node is running, this splits the cluster and corrupts data.",
            environment)
    {
        Add(_othersAreOff);
        Add(_force);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl recover --i-know-the-others-are-off",
            "Run it on the surviving node, after checking that the other is off."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (!session.Value(_othersAreOff))
        {
            throw CommandFailure.Usage(
                "--i-know-the-others-are-off", null,
                "must be given: if another node is still running, both would continue and data would be lost");
        }

        var answer = await session.CallAsync(
            "Continuing alone",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).RecoverAsync(
                new RecoverRequest { Force = session.Value(_force) }, options),
            cancellation);
        session.Print(
            answer, [$"Node/{answer.OffNode}"],
            () => session.Out.WriteLine(
                $"This node continues alone; {answer.OffNode} is recorded as off, and votes again once it is back."
                + (answer.MayDropChanges
                    ? $"\nThe cluster's state continues from revision {answer.Revision}. If {answer.OffNode} ran alone "
                    + "after that, its changes to objects, secrets and keys are dropped when it returns. This node "
                    + "also lacks any data that was written only to that host's disks."
                    : "")));
        return ExitCodes.Ok;
    }
}
