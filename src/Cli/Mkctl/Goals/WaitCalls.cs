using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Calls <c>Wait</c> for a second at a time, so that a wait outlives its server.</summary>
internal sealed class WaitCalls(CommandSession session, WaitRequest goal)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private bool _isFirst = true;

    /// <summary>Returns the next answer; null while no server gives one, as while a leader is elected.</summary>
    public async Task<WaitResponse?> NextAsync(CancellationToken cancellation)
    {
        try
        {
            // The first answer comes at once, so even a short --timeout learns what is missing.
            var answer = await AskAsync(seconds: _isFirst ? 0 : 1, cancellation);
            (goal.Revision, _isFirst) = (answer.Revision, false);
            return answer;
        }
        catch (CommandFailure e) when (e.ExitCode != ExitCodes.NotFound && !e.IsUnknownCall)
        {
            await Task.Delay(PollInterval, session.Terminal.Time, cancellation);
            return null;
        }
    }

    /// <summary>Returns what is in the way now; nothing if the server does not say so in time.</summary>
    public async Task<IEnumerable<string>> ObstaclesAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        using var timer = new CancellationTokenSource(timeout, session.Terminal.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timer.Token);
        try
        {
            return (await AskAsync(seconds: 0, limit.Token)).Obstacles;
        }
        catch (Exception e) when (e is CommandFailure || timer.IsCancellationRequested)
        {
            return [];
        }
    }

    private Task<WaitResponse> AskAsync(int seconds, CancellationToken cancellation) => session.Cluster.CallAsync(
        (invoker, options) => new OperationService.OperationServiceClient(invoker)
            .WaitAsync(new WaitRequest(goal) { Timeout = new() { Seconds = seconds } }, options),
        cancellation, isRead: true);
}
