using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl cancel</c>: takes back a request that is pending.</summary>
internal sealed class CancelCommand : ClusterCommand
{
    private readonly Argument<string> _name =
        new("OBJECT") { Description = "Resource, group or node, as 'mkctl status' lists it under Pending." };

    /// <summary>Creates the command.</summary>
    public CancelCommand(CommandEnvironment environment)
        : base(
            "cancel", "Cancel a pending move, restart, removal or fence request. Actions in progress are completed.",
            environment) => Add(_name);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl cancel web", "Cancels a pending move or restart of web."),
        ("mkctl cancel vapp3", "After 'mkctl node remove vapp3': it stays in the cluster."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var answer = await session.CallAsync(
            $"Cancelling for {name}",
            (invoker, options) => new OperationService.OperationServiceClient(invoker)
                .CancelAsync(new CancelRequest { Name = name }, options),
            cancellation);
        if (answer.Cancelled.Count == 0)
        {
            RefuseOther(await session.ReadStatusAsync("Asking what is pending", cancellation), name);
        }

        session.Print(answer, [name], () => session.Out.WriteLine(
            answer.Cancelled.Count == 0
                ? $"Nothing is pending for {name}."
                : $"Cancelled {string.Join(" and ", answer.Cancelled)}."));
        return ExitCodes.Ok;
    }

    /// <summary>What follows from a declaration ends only with that, and a group's request is not a member's.</summary>
    private static void RefuseOther(GetStatusResponse status, string name)
    {
        HashSet<string> related =
            [name, .. status.Of([name]).SelectMany(resource => (string[])[resource.Name, resource.Group])];
        if (status.Pending.FirstOrDefault(pending => related.Contains(pending.About.Name)
            && pending.Kind != PendingKind.Cleanup) is { } other)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{other.Message}; nothing was cancelled.",
                other.Undo.Length > 0 ? $"To undo it: {other.Undo}"
                : other.Kind == PendingKind.Deletion
                    ? "To keep it, declare it again with 'mkctl apply'; 'mkctl diff' shows what was deleted."
                : "Fencing cannot be cancelled, because a fence device may already be acting.");
        }
    }
}
