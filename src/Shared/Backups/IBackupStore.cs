using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Backups;

/// <summary>The backups of one guest or volume in a directory or a repository.</summary>
internal interface IBackupStore
{
    static IBackupStore Of(string place, string cluster, BackupSubject subject) =>
        RepositoryPath.Parse(place) is { } path
            ? new RepositoryStore(new(path.Repository), cluster, subject)
            : new DirectoryStore(place, cluster, subject);

    /// <summary>Returns the complete backups of any guest at a place or below it, the oldest first.</summary>
    static Task<List<GuestBackup>> FindAsync(string place, CancellationToken ended) =>
        RepositoryPath.Parse(place) is { } path ? RepositoryStore.FindAsync(new(path.Repository), path, ended)
        : place.StartsWith('/')
            ? BackupTarget.Of(place).CallAsync(() => Directory.Exists(place) ? BackupFolder.Find(place) : [], ended)
            : throw new AgentArgumentException("directory", "expected an absolute path, or a repository as in nas:");

    /// <summary>Returns those of the guest's series, the oldest first.</summary>
    Task<List<GuestBackup>> ListAsync(CancellationToken ended);

    /// <summary>Returns the new backup, and what has been found wrong with an earlier one.</summary>
    /// <param name="run">Reads the guest.</param>
    /// <param name="keep">Null if no schedule has this place, so that nothing is removed.</param>
    /// <param name="ended">Cuts it off, so that it does not count.</param>
    Task<(GuestBackup Backup, string? Damage)> AddAsync(BackupRun run, KeepPolicy? keep, CancellationToken ended);
}
