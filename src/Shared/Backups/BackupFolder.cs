using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Backups;

/// <summary>The backups of one guest: a directory for each, named by its time. Any call can hang.</summary>
internal sealed class BackupFolder(string directory, string cluster, string guest, string? series = null)
{
    private const string Manifest = BackupFiles.Manifest, Partial = ".partial";
    private const int DirectoriesMax = 100_000;

    private readonly string _path = Path.Combine(directory, cluster, guest);

    /// <summary>Returns the complete backups at a path or up to three levels below it, the oldest first.</summary>
    public static List<GuestBackup> Find(string path)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 };
        var folders = Directory.EnumerateDirectories(path, "*", options).Take(DirectoriesMax).ToList();
        return folders.Count < DirectoriesMax
            ? [.. folders.Append(path.TrimEnd('/')).Select(Read).OfType<GuestBackup>().OrderBy(one => one.Time)]
            : throw new IOException($"{path} has more than {DirectoriesMax} directories");
    }

    /// <summary>Returns the schedule's own. One that was renamed, or is of another series, is kept for good.</summary>
    public List<GuestBackup> List() => Directory.Exists(_path)
        ? Find(_path).FindAll(backup => backup.Path == PathOf(backup.Time.ToDateTimeOffset())
            && backup.Parameters.GetValueOrDefault("backup-series") == series)
        : [];

    /// <summary>Makes the directory for a new backup, in place of those that were never completed.</summary>
    public string Begin(DateTimeOffset time)
    {
        if (!Directory.Exists(directory))
        {
            throw new IOException($"there is no directory {directory}");
        }

        Directory.CreateDirectory(_path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        Array.ForEach(Directory.GetDirectories(_path, $"*{Partial}"), old => Directory.Delete(old, recursive: true));
        return Directory.CreateDirectory(PathOf(time) + Partial).FullName;
    }

    /// <summary>Adds the manifest to images that were read back.</summary>
    public static void Describe(
        string partial, BackupSubject subject, DateTimeOffset time, Consistency consistency,
        IReadOnlyDictionary<string, string> hashes)
    {
        var images = new JsonObject();
        foreach (var (image, hash) in hashes)
        {
            images[BackupFiles.LengthPrefix + image] = $"{BackupFiles.LengthOf($"{partial}/{image}")}";
            images[BackupFiles.HashPrefix + image] = hash;
        }

        var manifest = BackupManifest.Write(subject, time, consistency, images);
        // NFS would otherwise report a failed write when the file is closed, where .NET ignores it.
        using var file = File.OpenHandle(
            Path.Combine(partial, Manifest), FileMode.Create, FileAccess.Write, options: FileOptions.WriteThrough);
        RandomAccess.Write(file, Encoding.UTF8.GetBytes(manifest), fileOffset: 0);
    }

    public string Complete(string partial, DateTimeOffset time)
    {
        Directory.Move(partial, PathOf(time));
        return PathOf(time);
    }

    /// <summary>Returns the oldest verified backup that would stay, and the oldest one among the last ones.</summary>
    public List<string> OldestKept(KeepPolicy keep, string newest)
    {
        var others = Ranked(newest).ToList();
        IEnumerable<GuestBackup>[] groups = [others.Except(Expired(keep, newest)), others.TakeLast(keep.Last - 1)];
        return [.. groups.SelectMany(kept => kept.Where(one => one.Verified).Take(1)).Select(one => one.Path)];
    }

    /// <summary>Removes the oldest backups, but never the one that was just made, whatever the clocks say.</summary>
    /// <remarks>Those that are not verified stay only in the places that verified ones leave free.</remarks>
    public void Prune(KeepPolicy keep, string newest, DateTimeOffset now)
    {
        if (Read(newest) is not { Verified: true })
        {
            throw new IOException($"the target has not stored {newest}/{Manifest} correctly");
        }

        foreach (var old in Expired(keep, newest).Select(backup => backup.Path).Where(path => !IsNeeded(path)))
        {
            Directory.Move(old, old + Partial);
            // A restore may have pinned it just before the move.
            if (BackupFiles.IsPinned(old + Partial, now))
            {
                Directory.Move(old + Partial, old);
            }
            else
            {
                Directory.Delete(old + Partial, recursive: true);
            }
        }

        bool IsNeeded(string path) =>
            BackupFiles.IsPinned(path, now) || Directory.GetFiles(path, "*.qcow2").Any(IsInUse);
    }

    private IEnumerable<GuestBackup> Expired(KeepPolicy keep, string newest)
    {
        var milestones = keep.Milestones(List().Where(one => one.Verified).Select(one => one.Time.ToDateTime()));
        return Ranked(newest).SkipLast(keep.Last - 1).Where(one => !milestones.Contains(one.Time.ToDateTime()));
    }

    private IEnumerable<GuestBackup> Ranked(string newest) =>
        List().Where(backup => backup.Path != newest).OrderBy(one => one.Verified);

    /// <summary>QEMU locks some bytes of each image that it has open, as for a restore.</summary>
    private static bool IsInUse(string image)
    {
        const int Locked = 11; // EAGAIN
        try
        {
            using var file = new FileStream(image, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
            file.Lock(position: 0, length: 256);
            return false;
        }
        catch (IOException e)
        {
            return e.HResult == Locked;
        }
    }

    private static GuestBackup? Read(string path)
    {
        var file = new FileInfo(Path.Combine(path, Manifest));
        if (path.EndsWith(Partial, StringComparison.Ordinal) || file is not { Exists: true, Length: < 1 << 20 })
        {
            return null;
        }

        try
        {
            var lengths = BackupFiles.LengthsIn(path);
            return new GuestBackup(BackupManifest.Read(File.ReadAllText(file.FullName)))
            {
                Path = path,
                Verified = lengths.Count > 0 && Directory.GetFiles(path, $"*{BackupFiles.Damaged}") is []
                    && lengths.All(image => BackupFiles.LengthOf($"{path}/{image.Key}") == image.Value),
                SizeBytes = file.Directory!.GetFiles().Sum(one => one.Length),
            };
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or ArgumentException or FileNotFoundException or DirectoryNotFoundException)
        {
            // Another program's file, or a backup that was just removed.
            return null;
        }
    }

    private string PathOf(DateTimeOffset time) => Path.Combine(_path, BackupManifest.NameOf(time));
}
