using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Makes one backup. Whatever the target does, the source is let go as soon as this is cancelled.</summary>
internal sealed class BackupRun(GuestSpec guest, IBackupSource source, BackupFolder folder, string progressFile)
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
            var (moment, consistency) = await CopyAllAsync(partial, time, progress, ended);
            var hashes = new Dictionary<string, string>();
            foreach (var image in guest.Volumes.Select(volume => $"{volume}.qcow2"))
            {
                hashes[image] = await BackupFiles.HashAsync($"{partial}/{image}", ended).WaitAsync(ended);
            }

            await target.CallAsync(() => folder.Describe(partial, guest, moment, consistency, hashes), ended);
            await Sync.RunAsync(ended, partial).WaitAsync(ended);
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

    private async Task<(DateTimeOffset Moment, Consistency Consistency)> CopyAllAsync(
        string partial, TimeProvider time, Action<int> progress, CancellationToken ended)
    {
        using var copying = CancellationTokenSource.CreateLinkedTokenSource(ended);
        try
        {
            var consistency = await source.BeginAsync(ended);
            var moment = time.GetUtcNow();
            foreach (var (index, volume) in guest.Volumes.Index())
            {
                var (from, image) = (source.AddressOf(volume), $"{partial}/{volume}.qcow2");
                await FollowAsync(
                    () => BackupImage.CopyAsync(from, image, guest.CompressesBackups, progressFile, copying.Token),
                    percent => Report(2 * index, percent), ended);
                await FollowAsync(
                    () => BackupImage.ReadBackAsync(from, image, progressFile, copying.Token),
                    percent => Report((2 * index) + 1, percent), ended);
            }

            return (moment, consistency);
        }
        finally
        {
            await copying.CancelAsync();
            await source.EndAsync();
        }

        void Report(int pass, int percent) => progress(((100 * pass) + percent) / (2 * guest.Volumes.Count));
    }

    private async Task FollowAsync(Func<Task> start, Action<int> progress, CancellationToken ended)
    {
        await File.WriteAllTextAsync(progressFile, "", ended);
        var pass = start();
        for (var (percent, since) = (-1, 0L); await Task.WhenAny(pass, Task.Delay(LookInterval, ended)) != pass;)
        {
            ended.ThrowIfCancellationRequested();
            await source.TendAsync();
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

        await source.TendAsync();
        await pass;
    }

    /// <summary>qemu-img appends "(43.01/100%)" for each percent.</summary>
    private int ReadPercent() =>
        int.TryParse(File.ReadAllText(progressFile).Split('(')[^1].Split('.')[0], out var percent) ? percent : 0;
}
