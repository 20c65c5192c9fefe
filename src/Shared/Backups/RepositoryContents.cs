using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>What clusters have stored in a repository. Pure.</summary>
public sealed class RepositoryContents(string repository, IReadOnlyList<Snapshot> snapshots)
{
    /// <summary>The tags of the snapshot that records a check: its number, the part read, and the failure.</summary>
    public const string CheckTag = "check", PartTag = "part", DamagedTag = "damaged";

    /// <summary>The oldest first, with those that were cut off.</summary>
    public IReadOnlyList<StoredBackup> Backups { get; } =
    [
        .. snapshots.Where(one => one.Tags.ContainsKey(StoredBackup.IdTag))
            .GroupBy(one => one.Tags[StoredBackup.IdTag])
            .Select(parts => new StoredBackup(repository, [.. parts])).OrderBy(backup => backup.Time),
    ];

    /// <summary>The records of checks in their order, whatever the clocks have said.</summary>
    public IReadOnlyList<Snapshot> Checks { get; } =
        [.. snapshots.Where(one => one.Tags.ContainsKey(CheckTag)).OrderBy(one => one.NumberOf(CheckTag))];

    /// <summary>Whether the last check has failed. Backups share their data, so that concerns all of them.</summary>
    public bool IsDamaged => Checks is [.., var last] && last.Tags.ContainsKey(DamagedTag);

    /// <summary>Returns the complete backups at a path or below it.</summary>
    public IEnumerable<StoredBackup> Below(RepositoryPath path) =>
        Backups.Where(backup => backup.IsComplete && path.Contains(backup.Path));
}
