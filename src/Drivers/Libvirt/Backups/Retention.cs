using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Removes old backups, once the one that takes their place as the oldest has proved to be whole.</summary>
internal sealed class Retention(BackupTarget target, BackupFolder folder, int keep)
{
    /// <summary>Returns the backups that it has found damaged.</summary>
    public async Task<List<string>> ApplyAsync(string newest, DateTimeOffset now, CancellationToken ended)
    {
        var damaged = new List<string>();
        while (await target.CallAsync(() => folder.OldestKept(keep, newest), ended) is { } oldest
            && !await IsIntactAsync(oldest, ended))
        {
            damaged.Add(damaged.Contains(oldest) ? throw new IOException($"{oldest} is damaged") : oldest);
        }

        await target.CallAsync(() => folder.Prune(keep, newest, now), ended);
        return damaged;
    }

    private async Task<bool> IsIntactAsync(string backup, CancellationToken ended)
    {
        foreach (var (name, written) in await target.CallAsync(() => BackupFiles.HashesIn(backup), ended))
        {
            if (await BackupFiles.HashAsync($"{backup}/{name}", ended).WaitAsync(ended) != written)
            {
                await target.CallAsync(() => BackupFiles.Note($"{backup}/{name}", isIntact: false), ended);
                return false;
            }
        }

        return true;
    }
}
