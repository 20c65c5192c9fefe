namespace Microkernel.Drivers.Md;

/// <summary>Runs calls that may wait for a disk or for md, each on a thread of its own.</summary>
internal static class Blocking
{
    /// <summary>The token ends the wait, not the call.</summary>
    public static Task<T> RunAsync<T>(Func<T> call, CancellationToken cancellationToken) => Task.Factory
        .StartNew(call, cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default)
        .WaitAsync(cancellationToken);

    /// <summary>The token ends the wait, not the call.</summary>
    public static Task RunAsync(Action call, CancellationToken cancellationToken) => Task.Factory
        .StartNew(call, cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default)
        .WaitAsync(cancellationToken);
}
