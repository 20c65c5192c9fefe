using System.Runtime.InteropServices;

namespace Microkernel.SignIn.Passwords;

/// <summary>An account of the host as NSS knows it, from files or from a directory. For one thread alone.</summary>
/// <param name="Name">Its name as the host writes it.</param>
/// <param name="Groups">Numbers of its groups.</param>
internal sealed unsafe partial record HostAccount(string Name, IReadOnlyList<uint> Groups)
{
    /// <summary>NGROUPS_MAX of Linux.</summary>
    private const int GroupsMax = 65_536;

    /// <summary>Finds an account; null when there is none.</summary>
    public static HostAccount? Find(string name)
    {
        var entry = GetAccount(name);
        if (entry is null)
        {
            return null;
        }

        var found = Marshal.PtrToStringUTF8(entry->Name)!;
        var (groups, count) = (new uint[GroupsMax], GroupsMax);
        return new HostAccount(found, GetGroups(found, entry->GroupId, groups, ref count) < 0 ? [] : groups[..count]);
    }

    public bool IsMember(string group)
    {
        var entry = GetGroup(group);
        return entry is not null && Groups.Contains(entry->Id);
    }

    [LibraryImport("libc", EntryPoint = "getpwnam", StringMarshalling = StringMarshalling.Utf8)]
    private static partial AccountEntry* GetAccount(string name);

    [LibraryImport("libc", EntryPoint = "getgrnam", StringMarshalling = StringMarshalling.Utf8)]
    private static partial GroupEntry* GetGroup(string name);

    [LibraryImport("libc", EntryPoint = "getgrouplist", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetGroups(string name, uint primaryGroup, [Out] uint[] groups, ref int count);

    /// <summary>The beginning of struct passwd.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct AccountEntry(nint Name, nint Password, uint Id, uint GroupId);

    /// <summary>The beginning of struct group.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct GroupEntry(nint Name, nint Password, uint Id);
}
