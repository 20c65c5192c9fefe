using System.Collections.Concurrent;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Runs the backups of this host's guests. An export for a snapshot or a clone takes the place of one. The attribute
/// "export:GUEST" reports it as "ID begun", "ID open UNIX-TIME", "ID done UNIX-TIME" or "ID failed REASON".
/// </summary>
internal sealed class GuestBackupRunner(GuestFiles files, Hypervisor hypervisor, DriverSetup setup)
{
    private readonly BackupRunner _runner = new(files.ProgressOf, setup);

    /// <summary>The id of each guest's last export.</summary>
    private readonly ConcurrentDictionary<string, string> _exports = [];

    /// <summary>The guests whose last work here was for them while they were stopped.</summary>
    private readonly ConcurrentDictionary<string, bool> _stopped = [];

    /// <summary>The manifest spells out what the cluster's name gives. Pure.</summary>
    public static BackupSubject SubjectOf(GuestSpec guest)
    {
        var given = guest.Parameters;
        var parameters = given.Values.Where(one => one.Key != "user-data" && !given.IsSecret(one.Key)).ToDictionary();
        parameters["volumes"] = string.Join(',', guest.Disks);
        parameters.Remove("added-volumes");
        parameters["instance-id"] = guest.InstanceId;
        parameters["mac-addresses"] = string.Join(',', guest.Bridges.Select((_, card) => guest.MacAddressOf(card)));
        return new(guest.Name, LibvirtCatalogue.Domain.Name, guest.Volumes, parameters)
        {
            Schedule = guest.Backups,
            Series = guest.BackupSeries,
            Compresses = guest.CompressesBackups,
            Code = "MK-GUEST-BACKUP",
            Command = $"mkctl vm backup {guest.Name}",
        };
    }

    /// <summary>Whether a backup may have the guest's disks, which then cannot be resized.</summary>
    public bool IsExporting(GuestSpec guest) => ExportOf(guest) is { IsOpen: true };

    public ResourceProblem? ProblemOfFreeze(GuestSpec guest) =>
        ExportOf(guest)?.Freeze.ProblemAt(setup.Time.GetUtcNow());

    public DateTimeOffset? NewestOf(string guest) => _runner.NewestOf(guest);

    /// <summary>Starts a backup if one is due, and returns the problem of one that was missed.</summary>
    /// <param name="guest">This host is the one to back it up.</param>
    /// <param name="stopped">Its volumes; null if it runs here.</param>
    public ResourceProblem? Follow(GuestSpec guest, StoppedVolumes? stopped = null)
    {
        EndLeftExport(guest);
        return _runner.Follow(SubjectOf(guest), SourceOf(guest, stopped));
    }

    /// <summary>Starts a backup for an administrator, and returns its id.</summary>
    public string Request(GuestSpec guest, string? place, StoppedVolumes? stopped = null) =>
        _runner.Request(SubjectOf(guest), place, SourceOf(guest, stopped));

    /// <summary>Starts an export, unless it has been started.</summary>
    public void Export(GuestSpec guest, string id, StoppedVolumes? stopped = null)
    {
        var source = SourceOf(guest, stopped);
        if (_exports.GetValueOrDefault(guest.Name) != GuestSpec.CheckName("meta[\"id\"]", id))
        {
            _exports[guest.Name] = _runner.TryRun(guest.Name, ended => ServeAsync(guest, id, source, ended))
                ? id
                : throw BackupRunner.Busy(guest.Name);
        }
    }

    /// <summary>Withdraws the report of an export that an earlier driver has not finished.</summary>
    public void Disown(string guest)
    {
        if (!_exports.ContainsKey(guest))
        {
            Publish(guest, "- idle");
        }
    }

    /// <summary>Ends what a stop or a migration would collide with; returns whether that is done.</summary>
    public async Task<bool> CancelAsync(GuestSpec guest, TimeSpan patience)
    {
        _ = _runner.Cancel(guest.Name);
        EndLeftExport(guest);
        var work = _runner.Unfollow(guest.Name);
        await work.WaitAsync(patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted && ExportOf(guest) is not { IsOpen: true };
    }

    /// <summary>Ends the backups of a guest that this host has backed up while it was stopped.</summary>
    public void Release(string guest) =>
        _ = _stopped.TryRemove(guest, out _) ? _runner.Cancel(guest) : _runner.Unfollow(guest);

    private async Task ServeAsync(GuestSpec guest, string id, Func<IBackupSource> source, CancellationToken ended)
    {
        var (name, moment) = (guest.Name, 0L);
        Publish(name, $"{id} begun");
        try
        {
            var run = new BackupRun(SubjectOf(guest), source(), files.ProgressOf(name), setup.Time, _ => { });
            await new ExportRun(id, guest, setup.Session.Node, new CoreClient(setup.Session).FactsAsync, setup.Time)
                .RunAsync(run, at => Publish(name, $"{id} open {moment = at.ToUnixTimeSeconds()}"), ended);
            Publish(name, $"{id} done {moment}");
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var reason = ended.IsCancellationRequested ? "it has started, stopped or moved meanwhile" : e.Message;
            Publish(name, $"{id} failed {reason}");
        }
    }

    private Func<IBackupSource> SourceOf(GuestSpec guest, StoppedVolumes? stopped)
    {
        _ = stopped is null ? _stopped.TryRemove(guest.Name, out _) : _stopped.TryAdd(guest.Name, true);
        return () => (IBackupSource?)stopped ?? ExportOf(guest)
            ?? throw new ResourceActionException("a guest of Xen can be copied only while it is stopped");
    }

    private void EndLeftExport(GuestSpec guest)
    {
        if (ExportOf(guest) is { IsOpen: true } left)
        {
            _runner.TryRun(guest.Name, _ => left.EndAsync());
        }
    }

    private BackupExport? ExportOf(GuestSpec guest) =>
        QemuProcess.Find(guest.Process) is { } qemu ? new(guest, qemu, files, hypervisor) : null;

    private void Publish(string guest, string value) =>
        setup.State.Publish(new AttributeChange { Name = $"export:{guest}", Value = value });
}
