using System.Diagnostics;
using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>Reads a volume once.</summary>
/// <param name="Start">Begins it.</param>
/// <param name="ReadPercent">Takes it from <see cref="BackupRun.ProgressFile"/>; null if a job watches it.</param>
internal sealed record BackupPass(Func<CancellationToken, Task> Start, Func<int>? ReadPercent);

/// <summary>Reads a guest for one backup. Whatever the target does, cancelling lets the source go at once.</summary>
internal sealed class BackupRun(
    BackupSubject subject, IBackupSource source, string progressFile, TimeProvider time, Action<int> progress)
{
    /// <summary>Longest time for one percent of a disk.</summary>
    public static readonly TimeSpan StallTimeout = TimeSpan.FromHours(1);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    public IBackupSource Source => source;

    public string ProgressFile => progressFile;

    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Fixes the moment, and takes each volume through its passes.</summary>
    public async Task<(DateTimeOffset Moment, Consistency Consistency)> ReadAsync(
        Func<string, DateTimeOffset, BackupPass[]> passesOf, CancellationToken ended)
    {
        using var copying = CancellationTokenSource.CreateLinkedTokenSource(ended);
        try
        {
            var consistency = await source.BeginAsync(ended);
            var moment = Now;
            var passes = subject.Volumes.SelectMany(volume => passesOf(volume, moment)).ToList();
            foreach (var (index, pass) in passes.Index())
            {
                await FollowAsync(pass, percent => progress(((100 * index) + percent) / passes.Count), copying.Token);
            }

            return (moment, consistency);
        }
        finally
        {
            await copying.CancelAsync();
            await source.EndAsync();
        }
    }

    private async Task FollowAsync(BackupPass pass, Action<int> report, CancellationToken ended)
    {
        await File.WriteAllTextAsync(progressFile, "", ended);
        var work = pass.Start(ended);
        for (var (percent, since) = (-1, 0L); await Task.WhenAny(work, Task.Delay(LookInterval, ended)) != work;)
        {
            ended.ThrowIfCancellationRequested();
            await source.TendAsync();
            if (pass.ReadPercent?.Invoke() is { } now && now > percent)
            {
                (percent, since) = (now, Stopwatch.GetTimestamp());
                report(percent);
            }
            else if (pass.ReadPercent is not null && Stopwatch.GetElapsedTime(since) > StallTimeout)
            {
                throw new ResourceActionException("the copy has made no progress for an hour");
            }
        }

        await source.TendAsync();
        await work;
    }
}
