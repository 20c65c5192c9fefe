using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>
/// Looks at a path. Only regular files are opened: opening a device or a pipe may block, or arm a watchdog.
/// </summary>
internal static partial class Files
{
    private const int TextBytesMax = 1 << 20;

    // errno(3).
    private const int NoEntry = 2, NoDirectory = 20;

    private const UnixFileMode Execute =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    public static HostFact Look(string path)
    {
        var fact = new HostFact();
        try
        {
            var (mountPoint, isReadOnly) = MountOf(path);
            fact.MountPoint = mountPoint;
            if (Stat(path) is not { } inode)
            {
                return fact;
            }

            fact.Type = inode switch
            {
                { IsFile: true } => "file",
                { IsDirectory: true } => "directory",
                { IsDevice: true } => "device",
                _ => "other",
            };
            if (fact.Type == "file")
            {
                fact.Executable = (inode.Mode & Execute) != 0;
                if (inode.Size <= TextBytesMax && File.ReadAllBytes(path) is var content
                    && !content.Contains((byte)0))
                {
                    fact.Digest = Convert.ToHexStringLower(SHA256.HashData(content));
                }
            }
            else if (fact.Type == "directory")
            {
                fact.Empty = !Directory.EnumerateFileSystemEntries(path).Any();
                fact.Defect = isReadOnly ? "is on a read-only file system"
                    : new DriveInfo(path) is { TotalSize: > 0, AvailableFreeSpace: 0 } ? "is on a full file system"
                    : "";
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            (fact.Type, fact.Defect) = ("other", $"cannot be read: {e.Message}");
        }
        return fact;
    }

    /// <summary>Follows links; null where there is nothing.</summary>
    private static Inode? Stat(string path) =>
        Inode.At(path) ?? (Marshal.GetLastPInvokeError() is NoEntry or NoDirectory
            ? null
            : throw new IOException(Marshal.GetLastPInvokeErrorMessage()));

    /// <summary>
    /// The mount of a path or, where it is missing, of the nearest folder above it; by proc_pid_mountinfo(5).
    /// </summary>
    private static (string MountPoint, bool IsReadOnly) MountOf(string path)
    {
        string? real;
        while ((real = RealPath(path, 0)) is null)
        {
            path = Path.GetDirectoryName(path) ?? "/";
        }

        var found = (MountPoint: "/", IsReadOnly: false);
        foreach (var fields in File.ReadLines("/proc/self/mountinfo").Select(line => line.Split(' ')))
        {
            var point = Escape().Replace(fields[4], octal => $"{(char)Convert.ToInt32(octal.Groups[1].Value, 8)}");
            // A file system that went read-only after an error says so in its own options, the last field.
            if (point.Length >= found.MountPoint.Length
                && $"{real}/".StartsWith(point.TrimEnd('/') + "/", StringComparison.Ordinal))
            {
                found = (point, fields[5].Split(',')[0] == "ro" || fields[^1].Split(',')[0] == "ro");
            }
        }
        return found;
    }

    [GeneratedRegex(@"\\([0-7]{3})")]
    private static partial Regex Escape();

    /// <summary>The marshaller frees what realpath(3) has allocated.</summary>
    [LibraryImport("libc", EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    private static partial string? RealPath(string path, nint resolved);
}
