using System.Runtime.InteropServices;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Works out what a user may do with a path, by path_resolution(7) and acl(5).</summary>
internal static partial class Permissions
{
    public const int Read = 4, Write = 2, Execute = 1;

    // The attribute has a version, and then entries of tag, permissions and id.
    private const int HeaderBytes = 4, EntryBytes = 8, NamedUser = 2, OwningGroup = 4, NamedGroup = 8;

    /// <summary>Returns why the user lacks an access; null if it has it.</summary>
    public static string? Denial(string path, Account user, int access)
    {
        var real = Files.Resolve(path);
        var closed = Above(path).Union(Above(real)).LastOrDefault(folder => !Allows(folder, user, Execute));
        if (closed is not null)
        {
            return $"{closed} has {Describe(closed)}";
        }

        if (!Allows(real, user, access))
        {
            return $"it has {Describe(real)}";
        }

        return Access(real, access) == 0 ? null : access switch
        {
            Write => "it is immutable, or on a read-only file system",
            Execute => "its file system is mounted with noexec",
            _ => Marshal.GetLastPInvokeErrorMessage(),
        };
    }

    public static bool HasCapabilities(string path) => Attribute(path, "security.capability").Length > 0;

    private static IEnumerable<string> Above(string path)
    {
        for (var folder = Path.GetDirectoryName(path); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            yield return folder;
        }
    }

    private static string Describe(string path) => Inode.At(path) is { } inode
        ? $"owner {inode.Owner}:{inode.Group} and mode {Convert.ToString((int)inode.Mode, 8).PadLeft(4, '0')}"
        : "vanished";

    private static bool Allows(string path, Account user, int access)
    {
        if (user.Id == 0 || Inode.At(path) is not { } inode)
        {
            return true;
        }

        var mode = (int)inode.Mode;
        if (inode.Owner == user.Id)
        {
            return ((mode >> 6) & access) != 0;
        }

        var entries = Attribute(path, "system.posix_acl_access").Skip(HeaderBytes).Chunk(EntryBytes)
            .Select(entry => (Tag: (int)entry[0], Rights: (int)entry[2], Id: BitConverter.ToUInt32(entry, 4)))
            .DefaultIfEmpty((Tag: OwningGroup, Rights: mode >> 3, Id: 0U)).ToList();
        var fitting = entries.FindAll(entry => entry.Tag == NamedUser && entry.Id == user.Id);
        if (fitting.Count == 0)
        {
            fitting = entries.FindAll(entry => entry.Tag is OwningGroup or NamedGroup
                && user.Groups.Contains(entry.Tag == OwningGroup ? inode.Group : entry.Id));
        }

        // With an ACL, the group's bits of the mode are its mask.
        return fitting.Count > 0
            ? fitting.Exists(entry => (entry.Rights & (mode >> 3) & access) != 0)
            : (mode & access) != 0;
    }

    private static byte[] Attribute(string path, string name)
    {
        Span<byte> value = stackalloc byte[4096];
        return value[..(int)Math.Max(0, GetAttribute(path, name, value, value.Length))].ToArray();
    }

    [LibraryImport("libc", EntryPoint = "getxattr", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint GetAttribute(string path, string name, Span<byte> value, nint size);

    [LibraryImport("libc", EntryPoint = "access", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
