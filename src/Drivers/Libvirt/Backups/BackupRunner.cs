using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Runs the backups of this host's guests in the background. The attribute "backup:GUEST" reports the last one as
/// "ID running PERCENT", "ID done PATH" or "ID failed REASON", and "backed-up:GUEST" the newest good one as "UNIX-TIME
/// SERIES". An export for a snapshot or a clone takes the place of a backup. The attribute "export:GUEST" reports it
/// as "ID begun", "ID open UNIX-TIME", "ID done UNIX-TIME" or "ID failed REASON".
/// </summary>
internal sealed class BackupRunner(GuestFiles files, Hypervisor hypervisor, DriverSetup setup)
{
    private readonly ConcurrentDictionary<string, Standing> _guests = [];
    private readonly Lock _lock = new();

    /// <summary>Whether a backup may have the guest's disks, which then cannot be resized.</summary>
    public bool IsExporting(GuestSpec guest) => ExportOf(guest) is { IsOpen: true };

    public ResourceProblem? ProblemOfFreeze(GuestSpec guest) =>
        ExportOf(guest)?.Freeze.ProblemAt(setup.Time.GetUtcNow());

    public DateTimeOffset? NewestOf(string guest) => _guests.GetValueOrDefault(guest)?.Newest;

    /// <summary>Starts a backup if one is due, and returns the problem of one that was missed.</summary>
    /// <param name="guest">This host is the one to back it up.</param>
    /// <param name="stopped">Its volumes; null if it runs here.</param>
    public ResourceProblem? Follow(GuestSpec guest, StoppedVolumes? stopped = null)
    {
        using var turn = _lock.EnterScope();
        var (standing, now) = (StandingOf(guest), setup.Time.GetUtcNow());
        EndLeftExport(guest, standing);
        if (standing.Schedule != guest.Backups)
        {
            if (standing.Schedule is not null && standing.Schedule.Place != guest.Backups?.Place)
            {
                standing.Cancel?.Invoke();
            }

            standing.Reschedule(guest.Backups, now);
        }

        if (guest.Backups is not { } schedule)
        {
            return null;
        }

        if (standing.Work.IsCompleted && now >= standing.NextTry)
        {
            Start(guest, stopped, schedule.Place, isRequested: false);
        }

        var reason = standing.Failure ?? (schedule.IsMissed(standing.Due, now) ? "it has not ended in time" : null);
        return reason is null ? ProblemOfDamage(guest, standing.Damage) : new(
            "MK-GUEST-BACKUP", $"{guest.Name} has missed its backup to {schedule.Place}: {reason.TrimEnd('.')}.",
            $"Fix that, and try it: mkctl vm backup {guest.Name}");
    }

    /// <summary>Starts a backup for an administrator, and returns its id.</summary>
    public string Request(GuestSpec guest, string? place, StoppedVolumes? stopped = null)
    {
        using var turn = _lock.EnterScope();
        var standing = StandingOf(guest);
        place ??= guest.Backups?.Place ?? throw new ResourceActionException(
            $"{guest.Name} has no backup-directory or backup-repository, and none was given");
        if (!place.StartsWith('/') && RepositoryPath.Parse(place) is not { Steps: [] })
        {
            throw new AgentArgumentException("meta[\"directory\"]", "expected an absolute path, or REPOSITORY:");
        }

        return standing.Work.IsCompleted ? Start(guest, stopped, place, isRequested: true) : throw Busy(guest);
    }

    /// <summary>Starts an export, unless it has been started.</summary>
    public void Export(GuestSpec guest, string id, StoppedVolumes? stopped = null)
    {
        using var turn = _lock.EnterScope();
        var standing = StandingOf(guest);
        if (standing.Export == GuestSpec.CheckName("meta[\"id\"]", id))
        {
            return;
        }

        standing.Export = standing.Work.IsCompleted ? id : throw Busy(guest);
        PublishExport(guest, $"{id} begun");
        Launch(standing, async ended =>
        {
            try
            {
                var run = new BackupRun(
                    guest, SourceOf(guest, stopped), files.ProgressOf(guest.Name), setup.Time, _ => { });
                var moment = 0L;
                await new ExportRun(id, guest, setup.Session.Node, new CoreClient(setup.Session).FactsAsync, setup.Time)
                    .RunAsync(run, at => PublishExport(guest, $"{id} open {moment = at.ToUnixTimeSeconds()}"), ended);
                PublishExport(guest, $"{id} done {moment}");
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                var reason = ended.IsCancellationRequested ? "it has started, stopped or moved meanwhile" : e.Message;
                PublishExport(guest, $"{id} failed {reason}");
            }
        });
        standing.CancelOfStopped = stopped is null ? null : standing.Cancel;
    }

    /// <summary>Withdraws the reports of work that an earlier driver has not finished.</summary>
    public void TakeOver(GuestSpec guest) => StandingOf(guest);

    /// <summary>Ends what a stop or a migration would collide with; returns whether that is done.</summary>
    public async Task<bool> CancelAsync(GuestSpec guest, TimeSpan patience)
    {
        var standing = StandingOf(guest);
        lock (_lock)
        {
            standing.Cancel?.Invoke();
            standing.Reschedule(null, default);
            EndLeftExport(guest, standing);
        }

        await standing.Work.WaitAsync(patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return standing.Work.IsCompleted && ExportOf(guest) is not { IsOpen: true };
    }

    /// <summary>Ends the backups of a guest that this host has backed up while it was stopped.</summary>
    public void Release(string guest)
    {
        using var turn = _lock.EnterScope();
        if (_guests.TryGetValue(guest, out var standing))
        {
            standing.CancelOfStopped?.Invoke();
            standing.Reschedule(null, default);
        }
    }

    private static ResourceProblem? ProblemOfDamage(GuestSpec guest, string? damage) => damage is null ? null : new(
        "MK-GUEST-BACKUP", $"Of the stored backups of {guest.Name}, {damage.TrimEnd('.')}.",
        "Check the target's disks. The next backup looks again.");

    private static ResourceActionException Busy(GuestSpec guest) =>
        new($"a backup or another copy of {guest.Name} is under way");

    private IBackupSource SourceOf(GuestSpec guest, StoppedVolumes? stopped) => (IBackupSource?)stopped
        ?? ExportOf(guest) ?? throw new ResourceActionException("a guest of Xen can be copied only while stopped");

    private void EndLeftExport(GuestSpec guest, Standing standing)
    {
        if (standing.Work.IsCompleted && ExportOf(guest) is { IsOpen: true } left)
        {
            Launch(standing, _ => left.EndAsync());
        }
    }

    private Standing StandingOf(GuestSpec guest) => _guests.GetOrAdd(guest.Name, _ =>
    {
        // Clears the report of a backup that an earlier driver did not finish.
        Publish(guest, "- idle");
        PublishExport(guest, "- idle");
        return new();
    });

    private BackupExport? ExportOf(GuestSpec guest) =>
        QemuProcess.Find(guest.Process) is { } qemu ? new(guest, qemu, files, hypervisor) : null;

    private string Start(GuestSpec guest, StoppedVolumes? stopped, string place, bool isRequested)
    {
        var standing = StandingOf(guest);
        var id = $"{Guid.NewGuid():N}"[..8];
        var schedule = guest.Backups?.Place.TrimEnd('/') == place.TrimEnd('/') ? guest.Backups : null;
        Publish(guest, $"{id} running 0");
        Launch(standing, async ended =>
        {
            try
            {
                var source = SourceOf(guest, stopped);
                var backup = await BackUpAsync(guest, source, id, place, schedule, isRequested, ended);
                PublishGood(guest, backup);
                standing.Succeed(schedule, backup.Time.ToDateTimeOffset());
                Publish(guest, $"{id} done {backup.Path}");
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                Publish(guest, $"{id} failed {(ended.IsCancellationRequested ? "it was interrupted" : e.Message)}");
                if (!ended.IsCancellationRequested)
                {
                    standing.Fail(schedule, e.Message, setup.Time.GetUtcNow());
                }
            }
        });
        standing.CancelOfStopped = stopped is null ? null : standing.Cancel;
        return id;
    }

    private async Task<V1.GuestBackup> BackUpAsync(
        GuestSpec guest, IBackupSource source, string id, string place, BackupSchedule? schedule,
        bool isRequested, CancellationToken ended)
    {
        var (target, store) = (BackupTarget.Of(place), IBackupStore.Of(place, setup.Session.Cluster, guest));
        var now = setup.Time.GetUtcNow();
        // The target knows of the backups that the other host has made.
        var newest = (await store.ListAsync(ended)).FindLast(one => one.Verified && one.Time.ToDateTimeOffset() <= now);
        if (schedule is not null)
        {
            PublishGood(guest, newest);
        }

        if (!isRequested && newest is not null && schedule!.NextAfter(newest.Time.ToDateTimeOffset()) > now)
        {
            return newest;
        }

        await target.Turn.WaitAsync(ended);
        try
        {
            var run = new BackupRun(
                guest, source, files.ProgressOf(guest.Name), setup.Time,
                percent => Publish(guest, $"{id} running {percent}"));
            (var backup, StandingOf(guest).Damage) = await store.AddAsync(run, schedule?.Keep, ended);
            return backup;
        }
        finally
        {
            target.Turn.Release();
            File.Delete(files.ProgressOf(guest.Name));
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

    private void Publish(GuestSpec guest, string value) =>
        setup.State.Publish(new AttributeChange { Name = $"backup:{guest.Name}", Value = value });

    private void PublishExport(GuestSpec guest, string value) =>
        setup.State.Publish(new AttributeChange { Name = $"export:{guest.Name}", Value = value });

    private void PublishGood(GuestSpec guest, V1.GuestBackup? backup) => setup.State.Publish(new AttributeChange
    {
        Name = $"backed-up:{guest.Name}",
        Value = backup is not { Verified: true } ? "" : $"{backup.Time.Seconds} {guest.BackupSeries}".TrimEnd(),
    });
}
