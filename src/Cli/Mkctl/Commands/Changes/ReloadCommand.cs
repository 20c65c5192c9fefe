using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl reload</c>: has a running resource read its configuration.</summary>
internal sealed class ReloadCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("RESOURCE") { Description = "A resource that runs." };

    /// <summary>Creates the command.</summary>
    public ReloadCommand(CommandEnvironment environment)
        : base("reload", "Have a running resource read its configuration and its Files again.", environment) =>
        Add(_name);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl reload proxy", "For a unit, this is 'systemctl reload' on the host that runs it."),
    ];

    /// <summary>Reloads a resource or restarts it alone, and waits until it serves.</summary>
    /// <exception cref="CommandFailure">It is refused, or has failed.</exception>
    public static async Task<ReloadResponse> ReloadAsync(
        CommandSession session, ReloadRequest request, CancellationToken cancellation)
    {
        var doing = $"{(request.Restart ? "Restarting" : "Reloading")} {request.Resource}";
        session.AllowEachCall(WaitOption.TimeoutOf(session));
        var answer = await session.CallAsync(
            doing,
            (invoker, options) => new OperationService.OperationServiceClient(invoker).ReloadAsync(request, options),
            cancellation);
        if (answer.Failure.Length > 0)
        {
            throw new CommandFailure(
                ExitCodes.Failed, $"{doing} has failed.", $"See 'mkctl logs {request.Resource}' and 'mkctl status'.",
                [answer.Failure]);
        }

        await new GoalTracker(session, doing, Goal.Of(ResourceTarget.Started, [request.Resource])) { Waits = true }
            .FinishAsync(answer.Revision, cancellation);
        return answer;
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var answer = await ReloadAsync(session, new() { Resource = name }, cancellation);
        session.Print(
            answer, [$"Resource/{name}"],
            () => session.Out.WriteLine($"{name} reloaded on {string.Join(", ", answer.Nodes)}."));
        return ExitCodes.Ok;
    }
}
