using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>The steps of the <see cref="StopLadder"/> that a node takes by itself.</summary>
internal sealed partial class ResourceWorker
{
    private Task _retrying = Task.CompletedTask;

    private bool IsBlocked => Own is { } record && StopLadder.Blocks(tracker.Current, new(self.Node, Name), record);

    /// <summary>Only the agent's time and the pauses count against the timeout, and no time in a queue.</summary>
    private async Task<ExecuteResponse> StopWithinTimeoutAsync(ActionStep stop)
    {
        var left = runner.TimeoutOf(stop);
        var response = await runner.StopAsync(stop, Record);
        for (var attempt = 1; ; attempt++)
        {
            var pause = Waits.BackOff(StopLadder.FirstRepeat, attempt, StopLadder.LongestRepeat);
            left -= response.Duration?.ToTimeSpan() ?? TimeSpan.Zero;
            if (left <= TimeSpan.Zero || !Repeats())
            {
                return response;
            }

            await Task.Delay(pause < left ? pause : left, time);
            left -= pause;
            try
            {
                response = await runner.StopAsync(stop.Then(Order.Stop, $"{attempt}"), Record);
            }
            catch (NotBegunException)
            {
                // The failure of the last attempt stands.
            }
        }

        // A node without a quorum has little time, and other resources to stop in it.
        bool Repeats() =>
            stop.IsOfLeader && StopLadder.Repeats(tracker.Current, new(self.Node, Name), Record, response.Outcome);
    }

    private void ScheduleRetries()
    {
        if (_retrying.IsCompleted && IsBlocked)
        {
            _retrying = RetryWhileBlockedAsync();
            context.Spawn(_retrying);
        }
    }

    private async Task RetryWhileBlockedAsync()
    {
        for (var attempt = 1; IsBlocked; attempt++)
        {
            await Task.Delay(Waits.BackOff(StopLadder.FirstRetry, attempt, StopLadder.LongestRetry), time, stopping);
            var retry = HandleAsync(RetryAsync, stopping);
            context.Spawn(retry);
            await retry.Ended();
        }
    }

    /// <summary>
    /// The record changes only with a success. If the leader saw a stop under way, it would count on its end, and stop
    /// the healthy resources that are to move with this one.
    /// </summary>
    private async Task<bool> RetryAsync()
    {
        if (!IsBlocked)
        {
            return false;
        }

        var request = new Node.V1.ExecuteRequest
        {
            Resource = Name,
            Order = Order.Stop,
            Reason = "its last stop has failed",
            OperationId = $"{Guid.NewGuid():N}",
        };
        var stop = await runner.PrepareAsync(request, Record, isOfLeader: false);
        var response = await runner.StopAsync(stop, Record);
        return response.Outcome is Outcome.Ok or Outcome.NotRunning && End(stop, response).Succeeded;
    }
}
