using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Makes one backup. Whatever the target does, the export ends as soon as this is cancelled.</summary>
internal sealed class BackupRun(GuestSpec guest, BackupExport export, BackupFolder folder, string progressFile)
{
    /// <summary>Longest time for one percent of a disk.</summary>
    public static readonly TimeSpan StallTimeout = TimeSpan.FromHours(1);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);
    private static readonly HostTool Sync = new("sync", "coreutils", StallTimeout);

    /// <summary>Returns the backup's directory.</summary>
    public async Task<string> RunAsync(
        BackupTarget target, TimeProvider time, Action<int> progress, CancellationToken ended)
    {
        var partial = await target.CallAsync(() => folder.Begin(time.GetUtcNow()), ended);
        try
        {
            var (moment, isFrozen) = await CopyAllAsync(partial, time, progress, ended);
            await target.CallAsync(() => folder.Describe(partial, guest, moment, isFrozen), ended);
            var written = await target.CallAsync(() => Directory.GetFiles(partial), ended);
            await Sync.RunAsync(ended, [.. written, partial]).WaitAsync(ended);
            foreach (var image in written.Where(file => Path.GetExtension(file) == ".qcow2"))
            {
                await BackupImage.CheckAsync(image, ended).WaitAsync(ended);
            }

            var path = await target.CallAsync(() => folder.Complete(partial, moment), ended);
            await Sync.RunAsync(ended, Path.GetDirectoryName(path)!).WaitAsync(ended);
            return path;
        }
        catch
        {
            _ = target.CallAsync(() => Directory.Delete(partial, recursive: true), CancellationToken.None);
            throw;
        }
    }

    private async Task<(DateTimeOffset Moment, bool IsFrozen)> CopyAllAsync(
        string partial, TimeProvider time, Action<int> progress, CancellationToken ended)
    {
        using var copying = CancellationTokenSource.CreateLinkedTokenSource(ended);
        using var guarded = new CancellationTokenSource();
        _ = export.GuardAsync(guarded.Token);
        try
        {
            var isFrozen = await export.BeginAsync();
            var moment = time.GetUtcNow();
            if (guest.StateVolume is { } state)
            {
                // Through a local file: a process that hangs on the target must not hold the volume open.
                var local = $"{progressFile}.state";
                await CopyAsync(VolumeHooks.DeviceOf(state), "raw", local, _ => { }, copying.Token);
                await CopyAsync(local, "qcow2", $"{partial}/{state}.qcow2", _ => { }, copying.Token);
                File.Delete(local);
            }

            foreach (var (index, disk) in guest.Disks.Index())
            {
                await CopyAsync(
                    export.AddressOf(index), "qcow2", $"{partial}/{disk}.qcow2",
                    percent => progress(((100 * index) + percent) / guest.Disks.Count), copying.Token);
            }

            return (moment, isFrozen);
        }
        finally
        {
            await copying.CancelAsync();
            await export.EndAsync();
            await guarded.CancelAsync();
        }
    }

    private async Task CopyAsync(string from, string format, string to, Action<int> progress, CancellationToken ended)
    {
        await File.WriteAllTextAsync(progressFile, "", ended);
        var copy = BackupImage.CopyAsync(from, format, to, progressFile, ended);
        for (var (percent, since) = (-1, 0L); await Task.WhenAny(copy, Task.Delay(LookInterval, ended)) != copy;)
        {
            ended.ThrowIfCancellationRequested();
            await export.TendAsync();
            if (ReadPercent() is var now && now != percent)
            {
                (percent, since) = (now, Stopwatch.GetTimestamp());
                progress(percent);
            }
            else if (Stopwatch.GetElapsedTime(since) > StallTimeout)
            {
                throw new ResourceActionException("the copy has made no progress for an hour");
            }
        }

        await copy;
    }

    /// <summary>qemu-img appends "(43.01/100%)" for each percent.</summary>
    private int ReadPercent() =>
        int.TryParse(File.ReadAllText(progressFile).Split('(')[^1].Split('.')[0], out var percent) ? percent : 0;
}
