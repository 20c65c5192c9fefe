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
        Description = "Confirm that every other node has no power, and stays off until it may join again.",
    };

    /// <summary>Creates the command.</summary>
    public RecoverCommand(CommandEnvironment environment)
        : base(
            "recover",
            "Let this node continue alone after a loss of power that the other of two nodes did not survive. A wrong "
            + "confirmation splits the cluster and corrupts data. It is recorded as an event.",
            environment) => Add(_othersAreOff);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl recover --i-know-the-others-are-off", "On the node that is to continue, once you have looked."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (!session.Value(_othersAreOff))
        {
            throw CommandFailure.Usage(
                "--i-know-the-others-are-off", null,
                "must be given: anyone who still runs elsewhere would continue too, and data would be lost");
        }

        var answer = await session.CallAsync(
            "Continuing alone",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).RecoverAsync(
                new RecoverRequest(), options),
            cancellation);
        session.Print(
            answer, [$"Node/{answer.OffNode}"],
            () => session.Out.WriteLine(
                $"This node continues alone; {answer.OffNode} is recorded as off; it votes again once it is back."
                + (answer.MayDropChanges
                    ? $"\nThe cluster's state continues from revision {answer.Revision}. If {answer.OffNode} ran alone after that, "
                        + "what it changed then (objects, secrets, keys in the store) is dropped when it returns, and what its "
                        + "resources wrote to its own disks is not here."
                    : "")));
        return ExitCodes.Ok;
    }
}
