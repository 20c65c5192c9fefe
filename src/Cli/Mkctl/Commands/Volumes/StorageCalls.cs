using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>The calls that the commands for pools, volumes and guests share.</summary>
internal static class StorageCalls
{
    public static async Task<Storage> ReadAsync(CommandSession session, CancellationToken cancellation) => Storage.Of(
        await DeclaredObjects.ListAsync(session, null, cancellation),
        await session.ReadStatusAsync("Reading", cancellation));

    public static Task<InstructResourceResponse> TryInstructAsync(
        CommandSession session, InstructResourceRequest request, CancellationToken cancellation) => session.CallAsync(
        $"Asking {request.Node}",
        (invoker, options) =>
            new NodeDriverService.NodeDriverServiceClient(invoker).InstructResourceAsync(request, options),
        cancellation);

    /// <exception cref="CommandFailure">The agent refuses.</exception>
    public static async Task<InstructResourceResponse> InstructAsync(
        CommandSession session, InstructResourceRequest request, CancellationToken cancellation)
    {
        var answer = await TryInstructAsync(session, request, cancellation);
        var node = request.NextNodes.Prepend(request.Node).ElementAt((int)answer.NextNodesInstructed);
        return answer.Succeeded
            ? answer
            : throw new CommandFailure(ExitCodes.Failed, $"{node}: {answer.Reason}", "Fix that and repeat.");
    }

    /// <summary>Deletes objects, and waits until the resources among them have stopped.</summary>
    public static async Task<DeleteResponse> DeleteAsync(
        CommandSession session, IEnumerable<ObjectReference> objects, CancellationToken cancellation)
    {
        var request = new DeleteRequest { Objects = { objects } };
        var answer = await session.CallAsync(
            "Deleting",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).DeleteAsync(request, options),
            cancellation);
        var names = request.Objects.Where(one => one.Kind == "Resource").Select(one => one.Name).ToList();
        var goal = Goal.Of(ResourceTarget.Stopped, names);
        await new GoalTracker(session, $"Stopping {string.Join(", ", names)}", goal) { Waits = true }
            .FinishAsync(answer.Revision, cancellation);
        return answer;
    }

    /// <summary>Returns where a resource runs, and refuses the command if it does not.</summary>
    public static string NodeOf(Storage storage, string name) =>
        storage.Status.Of([name]).SelectMany(StatusQueries.PlacesOf).FirstOrDefault()
        ?? throw new CommandFailure(ExitCodes.Refused, $"{name} is not running.", $"See 'mkctl why {name}'.");
}
