using System.Text.Json;

namespace Microkernel.Driver;

/// <summary>The files beside the images of a guest's backup, which the drivers of guests and volumes share.</summary>
public static class BackupFiles
{
    /// <summary>Name of the file that describes the guest.</summary>
    public const string Manifest = "manifest.json";

    /// <summary>Begins the annotation that has the length of an image; the name of its file follows.</summary>
    public const string LengthPrefix = "backup-bytes.";

    /// <summary>Begins the annotation that has the SHA-256 of an image; the name of its file follows.</summary>
    public const string HashPrefix = "backup-sha256.";

    /// <summary>Ends the name of the file that marks an image whose hash has been found to differ.</summary>
    public const string Damaged = ".damaged";

    /// <summary>Name of the file whose time says when a restore last began to use the backup.</summary>
    private const string Pin = "pinned";

    /// <summary>Covers the erasing of a large volume, before which its image is not open.</summary>
    private static readonly TimeSpan PinnedFor = TimeSpan.FromDays(2);

    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromDays(30)) { EndsWithDriver = true };

    /// <summary>Keeps retention away from a backup for a while. A read-only target cannot be told.</summary>
    public static void TryPin(string backup) => TryMark(Path.Combine(backup, Pin));

    /// <summary>Returns whether a restore may be about to open the images of a backup.</summary>
    public static bool IsPinned(string backup, DateTimeOffset now) =>
        now - File.GetLastWriteTimeUtc(Path.Combine(backup, Pin)) < PinnedFor;

    /// <summary>Returns the length that each image had when it was read back; nothing if it was not.</summary>
    public static IReadOnlyDictionary<string, long> LengthsIn(string backup) =>
        NotesIn(backup, LengthPrefix, text => long.Parse(text, null));

    /// <summary>Returns the hash that each image had then. Backups of version 0.4.0 have none.</summary>
    public static IReadOnlyDictionary<string, string> HashesIn(string backup) =>
        NotesIn(backup, HashPrefix, text => text);

    /// <summary>Reads a file from its disk, and not from the host's cache, in a process that may hang.</summary>
    public static async Task<string> HashAsync(string image, CancellationToken ended) => (await Shell.RunAsync(
        ended, "-ec", "dd if=\"$0\" iflag=nocache count=0 status=none; exec sha256sum <\"$0\"", image))[..64];

    /// <summary>Records that the hash of an image differs, unless its target is read-only.</summary>
    public static void MarkDamaged(string image) => TryMark(image + Damaged);

    /// <summary>Returns the length of a file, or of the one that it is a link to; -1 if there is none.</summary>
    public static long LengthOf(string image) => File.Exists(image)
        && (File.ResolveLinkTarget(image, returnFinalTarget: true) ?? new FileInfo(image))
            is FileInfo { Exists: true } file
        ? file.Length
        : -1;

    private static void TryMark(string file)
    {
        try
        {
            WholeFile.Write(file, "");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Retention cannot remove anything from such a target either.
        }
    }

    private static Dictionary<string, T> NotesIn<T>(string backup, string prefix, Func<string, T> parse)
    {
        try
        {
            using var manifest = JsonDocument.Parse(File.ReadAllText(Path.Combine(backup, Manifest)));
            return manifest.RootElement.GetProperty("metadata").GetProperty("annotations").EnumerateObject()
                .Where(one => one.Name.StartsWith(prefix, StringComparison.Ordinal))
                .ToDictionary(one => one.Name[prefix.Length..], one => parse($"{one.Value}"));
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or OverflowException or ArgumentException)
        {
            return [];
        }
    }
}
