using System.Text.Json;

namespace Microkernel.Driver;

/// <summary>The files beside the images of a guest's backup, which the drivers of guests and volumes share.</summary>
public static class BackupFiles
{
    /// <summary>Name of the file that describes the guest.</summary>
    public const string Manifest = "manifest.json";

    /// <summary>Begins the annotation that has the length of an image; the name of its file follows.</summary>
    public const string LengthPrefix = "backup-bytes.";

    /// <summary>Name of the file whose time says when a restore last began to use the backup.</summary>
    private const string Pin = "pinned";

    /// <summary>Covers the erasing of a large volume, before which its image is not open.</summary>
    private static readonly TimeSpan PinnedFor = TimeSpan.FromDays(2);

    /// <summary>Keeps retention away from a backup for a while. A read-only target cannot be told.</summary>
    public static void TryPin(string backup)
    {
        try
        {
            WholeFile.Write(Path.Combine(backup, Pin), "");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The restore goes ahead: an image that is open is not removed either.
        }
    }

    /// <summary>Returns whether a restore may be about to open the images of a backup.</summary>
    public static bool IsPinned(string backup, DateTimeOffset now) =>
        now - File.GetLastWriteTimeUtc(Path.Combine(backup, Pin)) < PinnedFor;

    /// <summary>Returns the length that each image had when it was read back; nothing if it was not.</summary>
    public static IReadOnlyDictionary<string, long> LengthsIn(string backup)
    {
        try
        {
            using var manifest = JsonDocument.Parse(File.ReadAllText(Path.Combine(backup, Manifest)));
            return manifest.RootElement.GetProperty("metadata").GetProperty("annotations").EnumerateObject()
                .Where(one => one.Name.StartsWith(LengthPrefix, StringComparison.Ordinal))
                .ToDictionary(one => one.Name[LengthPrefix.Length..], one => long.Parse($"{one.Value}", null));
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or OverflowException or ArgumentException)
        {
            return new Dictionary<string, long>();
        }
    }

    /// <summary>Returns the length of a file, or of the one that it is a link to; -1 if there is none.</summary>
    public static long LengthOf(string image) => File.Exists(image)
        && (File.ResolveLinkTarget(image, returnFinalTarget: true) ?? new FileInfo(image))
            is FileInfo { Exists: true } file
        ? file.Length
        : -1;
}
