using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Backups;

/// <summary>Writes full backups to a directory, reads them back, and removes the old ones.</summary>
internal sealed class DirectoryStore(string directory, string cluster, BackupSubject subject) : IBackupStore
{
    private static readonly HostTool Sync = new("sync", "coreutils", BackupRun.StallTimeout);

    private readonly BackupTarget _target = BackupTarget.Of(directory);
    private readonly BackupFolder _folder = new(directory, cluster, subject.Name, subject.Series);

    public Task<List<GuestBackup>> ListAsync(CancellationToken ended) => _target.CallAsync(_folder.List, ended);

    public async Task<(GuestBackup Backup, string? Damage)> AddAsync(
        BackupRun run, KeepPolicy? keep, CancellationToken ended)
    {
        var path = await WriteAsync(run, ended);
        var damage = await new Retention(_target, _folder, keep ?? new(int.MaxValue)).ApplyAsync(path, run.Now, ended);
        return (await _target.CallAsync(() => BackupFolder.Find(path).Single(), ended), damage);
    }

    private async Task<string> WriteAsync(BackupRun run, CancellationToken ended)
    {
        var partial = await _target.CallAsync(() => _folder.Begin(run.Now), ended);
        try
        {
            var (moment, consistency) = await run.ReadAsync((volume, _) => PassesOf(run, volume, partial), ended);
            var hashes = new Dictionary<string, string>();
            foreach (var image in subject.Volumes.Select(volume => $"{volume}.qcow2"))
            {
                hashes[image] = await BackupFiles.HashAsync($"{partial}/{image}", ended).WaitAsync(ended);
            }

            await _target.CallAsync(() => BackupFolder.Describe(partial, subject, moment, consistency, hashes), ended);
            await Sync.RunAsync(ended, partial).WaitAsync(ended);
            var path = await _target.CallAsync(() => _folder.Complete(partial, moment), ended);
            await Sync.RunAsync(ended, Path.GetDirectoryName(path)!).WaitAsync(ended);
            return path;
        }
        catch
        {
            _ = _target.CallAsync(() => Directory.Delete(partial, recursive: true), CancellationToken.None);
            throw;
        }
    }

    private BackupPass[] PassesOf(BackupRun run, string volume, string partial)
    {
        var (from, image, progress) = (run.Source.AddressOf(volume), $"{partial}/{volume}.qcow2", run.ProgressFile);
        return
        [
            new(ended => BackupImage.CopyAsync(from, image, subject.Compresses, progress, ended), ReadPercent),
            new(ended => BackupImage.ReadBackAsync(from, image, progress, ended), ReadPercent),
        ];

        int ReadPercent() => BackupImage.PercentIn(progress);
    }
}
