using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>Looks up the names of users and groups, including those of LDAP.</summary>
public static partial class AccountNames
{
    // getpwuid(3) and getgrgid(3) return static storage, whose first field is the name.
    private static readonly Lock Storage = new();

    /// <summary>Returns the name of a user; the number if there is none.</summary>
    public static string OfUser(uint id) => NameOf(id, UserEntry);

    /// <summary>Returns the name of a group; the number if there is none.</summary>
    public static string OfGroup(uint id) => NameOf(id, GroupEntry);

    private static string NameOf(uint id, Func<uint, nint> find)
    {
        lock (Storage)
        {
            var entry = find(id);
            return entry == 0 ? $"{id}" : Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(entry))!;
        }
    }

    [LibraryImport("libc", EntryPoint = "getpwuid")]
    private static partial nint UserEntry(uint id);

    [LibraryImport("libc", EntryPoint = "getgrgid")]
    private static partial nint GroupEntry(uint id);
}
