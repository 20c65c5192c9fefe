using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>Removes old backups, once the one that takes their place as the oldest has proved to be whole.</summary>
internal sealed class Retention(BackupTarget target, BackupFolder folder, KeepPolicy keep)
{
    /// <summary>Returns what is wrong with a stored backup; null for nothing.</summary>
    public async Task<string?> ApplyAsync(string newest, DateTimeOffset now, CancellationToken ended)
    {
        List<string> intact = [], damaged = [];
        try
        {
            while ((await target.CallAsync(() => folder.OldestKept(keep, newest), ended)).Except(intact)
                .FirstOrDefault() is { } oldest)
            {
                var verdict = damaged.Contains(oldest) ? throw new IOException($"{oldest} is damaged")
                    : await IsIntactAsync(oldest, ended) ? intact : damaged;
                verdict.Add(oldest);
            }
        }
        catch (ResourceActionException e)
        {
            // That may pass, so it is no reason to remove this backup, or any other.
            return $"one cannot be read, so none is removed: {e.Message}";
        }

        await target.CallAsync(() => folder.Prune(keep, newest, now), ended);
        return damaged is [var first, ..] ? $"{first} has changed on its target" : null;
    }

    private async Task<bool> IsIntactAsync(string backup, CancellationToken ended)
    {
        foreach (var (name, written) in await target.CallAsync(() => BackupFiles.HashesIn(backup), ended))
        {
            if (await BackupFiles.HashAsync($"{backup}/{name}", ended).WaitAsync(ended) != written)
            {
                await target.CallAsync(() => BackupFiles.MarkDamaged($"{backup}/{name}"), ended);
                return false;
            }
        }

        return true;
    }
}
