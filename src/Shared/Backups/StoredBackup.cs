using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>
/// The snapshots of one backup: one for each image, and then one for the manifest, without which it does not count.
/// A tag could not say that, because restic adds one only while nobody else uses the repository (ADR 0069).
/// </summary>
public sealed class StoredBackup(string repository, IReadOnlyList<Snapshot> snapshots)
{
    /// <summary>The form of a backup's time in its path.</summary>
    public const string TimeForm = "yyyyMMdd'T'HHmmss'Z'";

    /// <summary>Names of the tags that all its snapshots have.</summary>
    public const string IdTag = "backup", GuestTag = "guest";

    /// <summary>Names of the manifest's tags.</summary>
    public const string ImagesTag = "images", SeriesTag = "series", PolicyTag = "policy", StateTag = "state";

    /// <summary>An administrator adds this tag to any of its snapshots.</summary>
    private const string KeepTag = "keep";

    /// <summary>All of them.</summary>
    public IReadOnlyList<Snapshot> Snapshots => snapshots;

    /// <summary>The cluster that has made it.</summary>
    public string Cluster => snapshots[0].Cluster;

    /// <summary>Whose disks it has.</summary>
    public string Guest => snapshots[0].Tags.GetValueOrDefault(GuestTag, "");

    /// <summary>The moment that the images show.</summary>
    public DateTime Time => snapshots[0].Time;

    /// <summary>By which users name it.</summary>
    public RepositoryPath Path =>
        new(repository, Cluster, Guest, Time.ToString(TimeForm, CultureInfo.InvariantCulture));

    /// <summary>Null if it was cut off.</summary>
    public Snapshot? Manifest => FileNamed(BackupFiles.Manifest);

    /// <summary>Whether it has its manifest, and as many images as that was written for.</summary>
    public bool IsComplete => TagOf(ImagesTag) == $"{snapshots.DistinctBy(one => one.File).Count() - 1}";

    /// <summary>Null if no schedule has made it, so that it stays for good.</summary>
    public KeepPolicy? Policy => KeepPolicy.Parse(TagOf(PolicyTag));

    /// <summary>Whether an administrator has told the cluster to keep it.</summary>
    public bool IsMarked => snapshots.Any(one => one.Tags.ContainsKey(KeepTag));

    /// <summary>Returns the value of one of the manifest's tags.</summary>
    public string? TagOf(string name) => Manifest?.Tags.GetValueOrDefault(name);

    /// <summary>Returns the snapshot of one of its files.</summary>
    public Snapshot? FileNamed(string name) => snapshots.FirstOrDefault(one => one.File == name);
}
