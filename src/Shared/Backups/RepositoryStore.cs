using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Backups;

/// <summary>Hands raw disks to restic. The repository's own agent checks and removes backups.</summary>
internal sealed class RepositoryStore(Repository repository, string cluster, BackupSubject subject) : IBackupStore
{
    /// <summary>Nothing orders a guest after its repository, so at a boot the guest may be first.</summary>
    private const int StartLooks = 30;

    /// <summary>Returns the complete backups at a path or below it; one that it names has its parameters.</summary>
    public static async Task<List<GuestBackup>> FindAsync(
        Repository repository, RepositoryPath path, CancellationToken ended)
    {
        var contents = await repository.ReadAsync(ended);
        var found = contents.Below(path).ToList();
        var described = found.ConvertAll(backup => Describe(backup, contents));
        if (found is [.., var named] && named.Path.Contains(path))
        {
            described[^1].Parameters.Add(
                BackupManifest.Read(await repository.ReadTextAsync(named.Manifest!, ended)).Parameters);
        }

        return described;
    }

    public static string ImageOf(string volume) => $"{volume}.raw";

    public async Task<List<GuestBackup>> ListAsync(CancellationToken ended)
    {
        for (var looks = 0; looks < StartLooks && !repository.IsStarted; looks++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), ended);
        }

        var contents = await repository.ReadAsync(ended);
        return
        [
            .. contents.Below(new(repository.Name, cluster, subject.Name))
                .Where(backup => backup.TagOf(StoredBackup.SeriesTag) == (subject.Series ?? ""))
                .Select(backup => Describe(backup, contents)),
        ];
    }

    public async Task<(GuestBackup Backup, string? Damage)> AddAsync(
        BackupRun run, KeepPolicy? keep, CancellationToken ended)
    {
        // This waits for a check or a pruning to end, during which the guest's scratch files would only grow.
        await repository.RunAsync(ended, "cat", "config").WaitAsync(ended);
        var tags = new Dictionary<string, string>
        {
            [StoredBackup.IdTag] = $"{Guid.NewGuid():N}",
            [StoredBackup.GuestTag] = subject.Name,
        };
        var (moment, consistency) = await run.ReadAsync((volume, time) => [PassOf(run, volume, time, tags)], ended);
        var last = new Dictionary<string, string>(tags)
        {
            [StoredBackup.ImagesTag] = $"{subject.Volumes.Count}",
            [StoredBackup.SeriesTag] = subject.Series ?? "",
            [StoredBackup.PolicyTag] = $"{keep}",
            [StoredBackup.StateTag] = $"{consistency}",
        };
        // The file has served its first purpose.
        await File.WriteAllTextAsync(run.ProgressFile, BackupManifest.Write(subject, moment, consistency, []), ended);
        var manifest = new Snapshot("", cluster, moment.UtcDateTime, BackupFiles.Manifest, last);
        await repository.StoreAsync(manifest, ["cat", run.ProgressFile], "/dev/null", ended).WaitAsync(ended);
        return (await ListAsync(ended)).FindLast(one => one.Time.Seconds == moment.ToUnixTimeSeconds()) is { } stored
            ? (stored, null)
            : throw new ResourceActionException($"{repository.Name} does not list the backup that it has taken");
    }

    private static GuestBackup Describe(StoredBackup backup, RepositoryContents contents) => new()
    {
        Path = $"{backup.Path}",
        Guest = backup.Guest,
        Time = Timestamp.FromDateTime(backup.Time),
        Frozen = backup.TagOf(StoredBackup.StateTag) == $"{Consistency.Frozen}",
        Stopped = backup.TagOf(StoredBackup.StateTag) == $"{Consistency.Stopped}",
        Verified = !contents.IsDamaged,
        SizeBytes = backup.Snapshots.Sum(one => one.AddedBytes),
    };

    private BackupPass PassOf(BackupRun run, string volume, DateTimeOffset moment, Dictionary<string, string> tags)
    {
        var image = new Snapshot("", cluster, moment.UtcDateTime, ImageOf(volume), tags);
        var (reader, bytes) = (run.Source.ReaderOf(volume), run.Source.BytesOf(volume));
        return new(
            ended => repository.StoreAsync(image, reader, run.ProgressFile, ended),
            () => (int)Math.Min(100, 100 * Repository.BytesDoneIn(run.ProgressFile) / bytes));
    }
}
