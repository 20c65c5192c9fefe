using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace Microkernel.SignIn.Passwords;

/// <summary>An account of the host as NSS knows it, from files or from a directory. For one thread alone.</summary>
/// <param name="Name">Its name as the host writes it.</param>
/// <param name="Groups">Numbers of its groups.</param>
internal sealed unsafe partial record HostAccount(string Name, IReadOnlyList<uint> Groups)
{
    /// <summary>The <see cref="PasswordDigest"/> of a directory's account.</summary>
    public const string NoLocalPassword = "-";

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

    /// <summary>Changes with the salted hash of a local password, and so when "passwd -l" locks it.</summary>
    public string PasswordDigest()
    {
        var entry = GetShadow(Name);
        // Some directories list their accounts with a placeholder.
        return entry is not null && Marshal.PtrToStringUTF8(entry->Password) is { Length: > 2 } hash
            ? Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(hash)))
            : NoLocalPassword;
    }

    public bool IsMember(string group)
    {
        var entry = GetGroup(group);
        return entry is not null && Groups.Contains(entry->Id);
    }

    [LibraryImport("libc", EntryPoint = "getpwnam", StringMarshalling = StringMarshalling.Utf8)]
    private static partial AccountEntry* GetAccount(string name);

    [LibraryImport("libc", EntryPoint = "getspnam", StringMarshalling = StringMarshalling.Utf8)]
    private static partial ShadowEntry* GetShadow(string name);

    [LibraryImport("libc", EntryPoint = "getgrnam", StringMarshalling = StringMarshalling.Utf8)]
    private static partial GroupEntry* GetGroup(string name);

    [LibraryImport("libc", EntryPoint = "getgrouplist", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetGroups(string name, uint primaryGroup, [Out] uint[] groups, ref int count);

    /// <summary>The beginning of struct passwd.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct AccountEntry(nint Name, nint Password, uint Id, uint GroupId);

    /// <summary>The beginning of struct spwd.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct ShadowEntry(nint Name, nint Password);

    /// <summary>The beginning of struct group.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct GroupEntry(nint Name, nint Password, uint Id);
}
