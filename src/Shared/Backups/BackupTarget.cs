using System.Collections.Concurrent;

namespace Microkernel.Backups;

/// <summary>Makes the calls to a directory that may never answer, as on NFS, on one thread outside the pool.</summary>
internal sealed class BackupTarget
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);
    private static readonly ConcurrentDictionary<string, BackupTarget> All = [];

    private readonly string _directory;

    private BackupTarget(string directory) => _directory = directory;

    /// <summary>Held for a whole backup, so that a host writes one at a time to each target.</summary>
    public SemaphoreSlim Turn { get; } = new(1);

    private SemaphoreSlim Call { get; } = new(1);

    public static BackupTarget Of(string directory) => All.GetOrAdd(directory, _ => new(directory));

    public Task CallAsync(Action call, CancellationToken ended) => CallAsync(
        () =>
        {
            call();
            return true;
        },
        ended);

    /// <exception cref="IOException">It failed, or has not answered.</exception>
    public async Task<T> CallAsync<T>(Func<T> call, CancellationToken ended)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended);
        limit.CancelAfter(Patience);
        try
        {
            await Call.WaitAsync(limit.Token);
            var answer = Task.Factory.StartNew(
                call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            _ = answer.ContinueWith(_ => Call.Release(), TaskScheduler.Default);
            return await answer.WaitAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!ended.IsCancellationRequested)
        {
            throw new IOException($"{_directory} does not respond");
        }
    }
}
