using System.Runtime.CompilerServices;

namespace Microkernel.Kernel.Threading;

/// <summary>
/// Waits that resume on the caller's own thread, so that everything that decides can run in one thread, on a simulated
/// clock.
/// </summary>
internal static class Waits
{
    /// <summary>Waits for the end, be it a success or not.</summary>
    public static ConfiguredTaskAwaitable Ended(this Task task) => task.ConfigureAwait(
        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

    /// <summary>The moment after some time, for the deadline of a call.</summary>
    public static DateTime DeadlineAfter(this TimeProvider time, TimeSpan limit) =>
        time.GetUtcNow().UtcDateTime + limit;

    /// <summary>The wait after some failures in a row: it doubles with each, up to a limit.</summary>
    public static TimeSpan BackOff(TimeSpan first, int failures, TimeSpan max) =>
        TimeSpan.FromTicks(Math.Min(first.Ticks << Math.Clamp(failures - 1, 0, 16), Math.Max(first.Ticks, max.Ticks)));

    public static TimeSpan Longest(TimeSpan one, TimeSpan other) => one > other ? one : other;

    /// <summary>Reads the monotonic clock, which all processes of one boot share.</summary>
    public static TimeSpan Uptime(this TimeProvider time) => time.GetElapsedTime(0);

    /// <summary>Waits for the end of a task, or until that is no longer wanted.</summary>
    public static async Task WaitHereAsync(this Task task, CancellationToken ct)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = ct.Register(() => ended.TrySetCanceled(ct));
        _ = FollowAsync();
        await ended.Task;

        async Task FollowAsync()
        {
            await task;
            ended.TrySetResult();
        }
    }
}
