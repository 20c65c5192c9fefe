using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static Microkernel.Linux.OpenFlags;

namespace Microkernel.Drivers.Ocf.Files;

/// <summary>
/// The calls on files and accounts that .NET does not have. Each failure is an <see cref="IOException"/>.
/// </summary>
internal static unsafe partial class Libc
{
    // errno(3).
    private const int NoEntry = 2;

    /// <summary>Room for the entry of a group with some thousand members.</summary>
    private const int EntryBytes = 256 * 1024;

    /// <summary>
    /// Takes hold of whatever is at a path, a link too, without opening it: a device or a pipe may block. Null for
    /// nothing.
    /// </summary>
    public static SafeFileHandle? Hold(string path) =>
        SystemCalls.Open(path, PathOnly | NoFollow | CloseOnExec) is >= 0 and var descriptor
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : Marshal.GetLastPInvokeError() == NoEntry ? null : throw Failure();

    /// <summary>Opens a file or directory to read, whatever locks its service holds on it.</summary>
    public static SafeFileHandle OpenToRead(string path) =>
        SystemCalls.Open(path, CloseOnExec) is >= 0 and var descriptor
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw Failure();

    /// <summary>A path that leads to what is held, whatever is renamed meanwhile.</summary>
    public static string PathOf(SafeFileHandle held) => $"/proc/self/fd/{Number(held)}";

    public static Inode Stat(SafeFileHandle held) => Inode.Of(held) ?? throw Failure();

    public static void SetOwner(SafeFileHandle file, uint owner, uint group)
    {
        if (Fchown(Number(file), owner, group) != 0)
        {
            throw Failure();
        }
    }

    /// <summary>Replaces a name in one step. File.Move falls back on copying.</summary>
    public static void Replace(string draft, string path)
    {
        if (Rename(draft, path) != 0)
        {
            throw Failure();
        }
    }

    /// <summary>Has the names in a directory outlast a loss of power.</summary>
    public static void Sync(string directory)
    {
        using var opened = OpenToRead(directory);
        RandomAccess.FlushToDisk(opened);
    }

    /// <summary>The number of a user; that of this process for no name.</summary>
    public static uint UserId(string name) =>
        name.Length == 0 ? SystemCalls.EffectiveUserId() : IdOf(name, isGroup: false);

    /// <summary>The number of a group; that of this process for no name.</summary>
    public static uint GroupId(string name) => name.Length == 0 ? Getegid() : IdOf(name, isGroup: true);

    private static uint IdOf(string name, bool isGroup)
    {
        // To chown(2) the highest number means "leave it".
        if (uint.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number != uint.MaxValue)
        {
            return number;
        }

        // Both struct passwd and struct group have the number behind two pointers.
        var entry = stackalloc nint[16];
        var texts = (byte*)NativeMemory.Alloc(EntryBytes);
        try
        {
            var error = isGroup
                ? Getgrnam(name, entry, texts, EntryBytes, out var found)
                : Getpwnam(name, entry, texts, EntryBytes, out found);
            return found != 0 ? *(uint*)(entry + 2) : throw new IOException(
                $"there is no {(isGroup ? "group" : "user")} '{name}'"
                    + (error == 0 ? "" : $": {Marshal.GetPInvokeErrorMessage(error)}"));
        }
        finally
        {
            NativeMemory.Free(texts);
        }
    }

    private static int Number(SafeFileHandle held) => (int)held.DangerousGetHandle();

    private static IOException Failure() => new(Marshal.GetLastPInvokeErrorMessage());

    [LibraryImport("libc", EntryPoint = "fchown", SetLastError = true)]
    private static partial int Fchown(int file, uint owner, uint group);

    [LibraryImport("libc", EntryPoint = "rename", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Rename(string from, string to);

    [LibraryImport("libc", EntryPoint = "getegid")]
    private static partial uint Getegid();

    [LibraryImport("libc", EntryPoint = "getpwnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Getpwnam(string name, nint* entry, byte* texts, nuint length, out nint found);

    [LibraryImport("libc", EntryPoint = "getgrnam_r", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Getgrnam(string name, nint* entry, byte* texts, nuint length, out nint found);
}
