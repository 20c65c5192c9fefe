using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Drill.Hosts;

/// <summary>
/// Looks at a path. Only regular files are opened: opening a device or a pipe may block, or arm a watchdog.
/// </summary>
internal static partial class Files
{
    private const int TextBytesMax = 1 << 20, EntriesMax = 4096;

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

            fact.Created = inode.Created.ToTimestamp();
            fact.Modified = File.GetLastWriteTimeUtc(Resolve(path)).ToTimestamp();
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
                fact.Amounts[Traits.Size] = (ulong)inode.Size;
                if (TextBytes(path, inode) is { } content)
                {
                    fact.Digest = Convert.ToHexStringLower(SHA256.HashData(content));
                }
            }
            else if (fact.Type == "directory")
            {
                fact.Empty = !Directory.EnumerateFileSystemEntries(path).Any();
                fact.Defect = isReadOnly ? "is on a read-only file system"
                    : new DriveInfo(path) is { TotalSize: > 0, AvailableFreeSpace: 0 } ? "is on a full file system"
                    : InodeUse.At(path).IsExhausted ? "is on a file system without free inodes"
                    : "";
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            (fact.Type, fact.Defect) = ("other", $"cannot be read: {e.Message}");
        }
        return fact;
    }

    /// <summary>Opens a file to read. .NET would take a flock(2), which collides with a service's own lock.</summary>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static FileStream Open(string path)
    {
        const int NonBlocking = 0x800, CloseOnExec = 0x80000;
        var descriptor = OpenFile(path, NonBlocking | CloseOnExec);
        return descriptor < 0
            ? throw new IOException(Marshal.GetLastPInvokeErrorMessage())
            : new FileStream(new SafeFileHandle(descriptor, ownsHandle: true), FileAccess.Read, bufferSize: 0);
    }

    /// <summary>Returns once the file system of a path answers; statvfs(3) asks the server of a remote one.</summary>
    public static void AwaitFileSystem(string path) => _ = InodeUse.At(path);

    /// <summary>The path without links; as it is where it leads nowhere.</summary>
    public static string Resolve(string path) => SystemCalls.RealPath(path, 0) ?? path;

    /// <summary>The content of a small text file; empty for anything else.</summary>
    public static string Text(string path) => OrElse(
        () => Inode.At(path) is { IsFile: true } inode ? Encoding.UTF8.GetString(TextBytes(path, inode) ?? []) : "",
        "");

    /// <summary>The content of a file of /proc or /sys; empty if it is gone.</summary>
    public static string OfKernel(string path) => OrElse(() => File.ReadAllText(path).TrimEnd('\n'), "");

    public static string? LinkTarget(string path) => OrElse(() => new FileInfo(path).LinkTarget, null);

    /// <summary>The sorted entries of a directory, up to a limit; none if it cannot be read.</summary>
    public static List<string> Entries(string folder, string pattern = "*") => !Directory.Exists(folder) ? [] : OrElse(
        () => Directory.EnumerateFileSystemEntries(folder, pattern).Take(EntriesMax).Order(StringComparer.Ordinal)
            .ToList(),
        []);

    private static T OrElse<T>(Func<T> read, T otherwise)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return otherwise;
        }
    }

    /// <summary>A file without a size is not opened: it may be the kernel's, and never end.</summary>
    private static byte[]? TextBytes(string path, Inode inode)
    {
        if (inode.Size is 0 or > TextBytesMax)
        {
            return inode.Size == 0 ? [] : null;
        }

        using var file = Open(path);
        var buffer = new byte[inode.Size];
        var content = buffer.AsSpan(0, file.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false));
        return content.Contains((byte)0) ? null : content.ToArray();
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
        while ((real = SystemCalls.RealPath(path, 0)) is null)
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

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int OpenFile(string path, int flags);
}
