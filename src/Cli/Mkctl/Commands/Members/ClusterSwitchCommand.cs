using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Members;

/// <summary>
/// <c>mkctl cluster stop</c> and <c>start</c>: takes all nodes out of service at once, or back into it.
/// </summary>
internal sealed class ClusterSwitchCommand : ClusterCommand
{
    private readonly GoalOptions _goal = new();
    private readonly bool _stops;

    /// <summary>Creates the command.</summary>
    public ClusterSwitchCommand(bool stops, CommandEnvironment environment)
        : base(
            stops ? "stop" : "start",
            stops
                ? "Stop all resources in order and take every node out of service; the hosts can then be switched off in any order."
                : "Put every node back into service, so that resources start again.",
            environment)
    {
        _stops = stops;
        _goal.AddTo(this, mayRefuse: stops);
        AddForce();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        _stops
            ? ("mkctl cluster stop --wait", "Run this before a planned power outage.")
            : ("mkctl cluster start --wait", "Not needed after a boot, when each node returns automatically."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var doing = _stops ? "Stopping the cluster" : "Starting the cluster";
        var request = new SetLeaveRequest { AllNodes = true, Leave = _stops, Force = session.IsForced };
        var tracker = _goal.Pursue(session, doing, Goal.Of(request), $"mkctl cluster {(_stops ? "start" : "stop")}");
        if (_stops)
        {
            await tracker.CheckAsync(new GetPlanRequest { CheckedLeave = request }, cancellation);
        }

        var answer = await session.CallAsync(
            doing,
            (invoker, options) => new OperationService.OperationServiceClient(invoker).SetLeaveAsync(request, options),
            cancellation);
        var done = await tracker.FinishAsync(answer.Revision, cancellation, answer.Obstacles) is null
            ? $"The cluster {Name}s: follow it with 'mkctl status'."
            : _stops ? "All resources have stopped; all hosts may be switched off."
            : "All nodes are online.";
        session.Print(answer, ["Cluster/cluster"], () => session.Out.WriteLine(done));
        return ExitCodes.Ok;
    }
}
