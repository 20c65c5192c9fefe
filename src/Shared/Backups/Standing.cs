namespace Microkernel.Backups;

/// <summary>The state of one schedule. A result counts only for the schedule it began with.</summary>
internal sealed class Standing
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(15);

    public Task Work { get; set; } = Task.CompletedTask;

    public Action? Cancel { get; set; }

    public BackupSchedule? Schedule { get; private set; }

    public DateTimeOffset? Newest { get; private set; }

    public DateTimeOffset Due { get; private set; }

    public DateTimeOffset NextTry { get; private set; }

    public string? Failure { get; private set; }

    /// <summary>What the last run has found wrong with a stored backup.</summary>
    public string? Damage { get; set; }

    /// <summary>Whether a new backup has been asked for, however young the last one is.</summary>
    public bool IsRequested { get; set; }

    public void Reschedule(BackupSchedule? schedule, DateTimeOffset now)
    {
        IsRequested = false;
        Schedule = schedule;
        Due = NextTry = now;
        Newest = null;
        Failure = null;
    }

    public void Succeed(BackupSchedule? schedule, DateTimeOffset time)
    {
        if (schedule is not null && schedule == Schedule)
        {
            Reschedule(schedule, schedule.NextAfter(time));
            Newest = time;
        }
    }

    public void Fail(BackupSchedule? schedule, string reason, DateTimeOffset now)
    {
        if (schedule is not null && schedule == Schedule && now >= Due)
        {
            Failure = reason;
            NextTry = now + (schedule.Interval < RetryInterval ? schedule.Interval : RetryInterval);
        }
    }
}
