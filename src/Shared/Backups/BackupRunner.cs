using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Backups;

/// <summary>
/// Runs a driver's backups in the background. The attribute "backup:NAME" reports the last one as "ID running PERCENT",
/// "ID done PATH" or "ID failed REASON", and "backed-up:NAME" the newest good one as "UNIX-TIME SERIES".
/// </summary>
/// <param name="progressOf">Returns a local file for the progress of a subject's tools.</param>
/// <param name="setup">The driver's.</param>
internal sealed class BackupRunner(Func<string, string> progressOf, DriverSetup setup)
{
    private readonly ConcurrentDictionary<string, Standing> _subjects = [];
    private readonly Lock _lock = new();

    public static ResourceActionException Busy(string name) => new($"a backup or another copy of {name} is under way");

    public DateTimeOffset? NewestOf(string name) => _subjects.GetValueOrDefault(name)?.Newest;

    /// <summary>Starts a backup if one is due, and returns the problem of one that was missed.</summary>
    /// <param name="subject">This host is the one to back it up.</param>
    /// <param name="source">Is called when a backup begins.</param>
    public ResourceProblem? Follow(BackupSubject subject, Func<IBackupSource> source)
    {
        using var turn = _lock.EnterScope();
        var (standing, now) = (StandingOf(subject.Name), setup.Time.GetUtcNow());
        if (standing.Schedule != subject.Schedule)
        {
            if (standing.Schedule is not null && standing.Schedule.Place != subject.Schedule?.Place)
            {
                standing.Cancel?.Invoke();
            }

            standing.Reschedule(subject.Schedule, now);
        }

        if (subject.Schedule is not { } schedule)
        {
            return null;
        }

        if (standing.Work.IsCompleted && now >= standing.NextTry)
        {
            Start(subject, source, schedule.Place, standing.IsRequested);
        }

        var reason = standing.Failure ?? (schedule.IsMissed(standing.Due, now) ? "it has not ended in time" : null);
        return reason is not null ? subject.ProblemOfMiss(schedule.Place, reason)
            : standing.Damage is { } damage ? subject.ProblemOfDamage(damage)
            : null;
    }

    /// <summary>Starts a backup for an administrator, and returns its id.</summary>
    /// <param name="subject">What is backed up.</param>
    /// <param name="place">Null for that of its schedule.</param>
    /// <param name="source">Is called when it begins.</param>
    /// <param name="isAwaited">If nobody waits for it, it counts as due, so that its failure is a problem.</param>
    public string Request(BackupSubject subject, string? place, Func<IBackupSource> source, bool isAwaited = true)
    {
        using var turn = _lock.EnterScope();
        place ??= subject.Schedule?.Place ?? throw new ResourceActionException(
            $"{subject.Name} has no backup-directory or backup-repository, and none was given");
        if (!place.StartsWith('/') && RepositoryPath.Parse(place) is not { Steps: [] })
        {
            throw new AgentArgumentException("meta[\"directory\"]", "expected an absolute path, or REPOSITORY:");
        }

        var standing = StandingOf(subject.Name).Work.IsCompleted ? StandingOf(subject.Name) : throw Busy(subject.Name);
        if (!isAwaited)
        {
            standing.Reschedule(subject.Schedule, setup.Time.GetUtcNow());
            standing.IsRequested = true;
        }

        return Start(subject, source, place, isRequested: true);
    }

    /// <summary>Starts other work in the place of a backup, unless something is under way.</summary>
    public bool TryRun(string name, Func<CancellationToken, Task> work)
    {
        using var turn = _lock.EnterScope();
        var isFree = StandingOf(name).Work.IsCompleted;
        if (isFree)
        {
            Launch(StandingOf(name), work);
        }

        return isFree;
    }

    /// <summary>Returns the work that is under way, which continues, and forgets the schedule.</summary>
    public Task Unfollow(string name)
    {
        using var turn = _lock.EnterScope();
        _subjects.GetValueOrDefault(name)?.Reschedule(null, default);
        return _subjects.GetValueOrDefault(name)?.Work ?? Task.CompletedTask;
    }

    /// <summary>The same, but it tells that work to end.</summary>
    public Task Cancel(string name)
    {
        using var turn = _lock.EnterScope();
        _subjects.GetValueOrDefault(name)?.Cancel?.Invoke();
        return Unfollow(name);
    }

    private Standing StandingOf(string name) => _subjects.GetOrAdd(name, _ =>
    {
        // Clears the report of a backup that an earlier driver did not finish.
        Publish(name, "- idle");
        return new();
    });

    private string Start(BackupSubject subject, Func<IBackupSource> source, string place, bool isRequested)
    {
        var (name, standing) = (subject.Name, StandingOf(subject.Name));
        var id = $"{Guid.NewGuid():N}"[..8];
        var schedule = subject.Schedule?.Place.TrimEnd('/') == place.TrimEnd('/') ? subject.Schedule : null;
        Publish(name, $"{id} running 0");
        Launch(standing, async ended =>
        {
            try
            {
                var backup = await BackUpAsync(subject, source(), id, place, schedule, isRequested, ended);
                PublishGood(subject, backup);
                standing.Succeed(schedule, backup.Time.ToDateTimeOffset());
                Publish(name, $"{id} done {backup.Path}");
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                Publish(name, $"{id} failed {(ended.IsCancellationRequested ? "it was interrupted" : e.Message)}");
                if (!ended.IsCancellationRequested)
                {
                    standing.Fail(schedule, e.Message, setup.Time.GetUtcNow());
                }
            }
        });
        return id;
    }

    private async Task<V1.GuestBackup> BackUpAsync(
        BackupSubject subject, IBackupSource source, string id, string place, BackupSchedule? schedule,
        bool isRequested, CancellationToken ended)
    {
        var (target, store) = (BackupTarget.Of(place), IBackupStore.Of(place, setup.Session.Cluster, subject));
        var now = setup.Time.GetUtcNow();
        // The target knows of the backups that the other host has made.
        var newest = (await store.ListAsync(ended)).FindLast(one => one.Verified && one.Time.ToDateTimeOffset() <= now);
        if (schedule is not null)
        {
            PublishGood(subject, newest);
        }

        if (!isRequested && newest is not null && schedule!.NextAfter(newest.Time.ToDateTimeOffset()) > now)
        {
            return newest;
        }

        await target.Turn.WaitAsync(ended);
        try
        {
            var run = new BackupRun(
                subject, source, progressOf(subject.Name), setup.Time,
                percent => Publish(subject.Name, $"{id} running {percent}"));
            (var backup, StandingOf(subject.Name).Damage) = await store.AddAsync(run, schedule?.Keep, ended);
            return backup;
        }
        finally
        {
            target.Turn.Release();
            File.Delete(progressOf(subject.Name));
        }
    }

    private void Launch(Standing standing, Func<CancellationToken, Task> work)
    {
        // It has no timer to free, and may be cancelled after the work has ended.
        var ended = new CancellationTokenSource();
        standing.Cancel = ended.Cancel;
        // Its tools must not count as those of the operation that happened to look.
        using var detached = ExecutionContext.SuppressFlow();
        standing.Work = Task.Run(async () =>
        {
            setup.Session.Deactivated += ended.Cancel;
            await Task.WhenAny(work(ended.Token));
            setup.Session.Deactivated -= ended.Cancel;
        });
    }

    private void Publish(string name, string value) =>
        setup.State.Publish(new AttributeChange { Name = $"backup:{name}", Value = value });

    private void PublishGood(BackupSubject subject, V1.GuestBackup? backup) => setup.State.Publish(new AttributeChange
    {
        Name = $"backed-up:{subject.Name}",
        Value = backup is not { Verified: true } ? "" : $"{backup.Time.Seconds} {subject.Series}".TrimEnd(),
    });
}
