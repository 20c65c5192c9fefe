using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static Microkernel.Linux.OpenFlags;

namespace Microkernel.Driver;

/// <summary>Tells whether something on this host holds a disk: a mount, a map, an array, a swap area.</summary>
public static class DiskUse
{
    // open(2): O_EXCL without O_CREAT on a block device fails with EBUSY when the device is in use by the system.
    private const int Busy = 16;

    /// <summary>Tells whether a disk, as "sdb", is held.</summary>
    public static bool IsHeld(string disk)
    {
        var file = SystemCalls.Open($"/dev/{disk}", Exclusive | NonBlocking | CloseOnExec);
        if (file >= 0)
        {
            new SafeFileHandle(file, ownsHandle: true).Dispose();
        }

        return file < 0 && Marshal.GetLastPInvokeError() == Busy;
    }

    /// <summary>
    /// Tells whether a disk is held by more than a multipath map that nothing holds: multipathd makes one of whatever
    /// paths it sees, and takes it away with them.
    /// </summary>
    public static bool IsUsed(string disk) => IsHeld(disk) && !(IsPath(disk) && !IsHeld(Holders(disk)[0]));

    /// <summary>What the kernel says holds it; empty for a mount, which it does not say.</summary>
    public static IReadOnlyList<string> Holders(string disk) =>
        Directory.Exists($"/sys/class/block/{disk}/holders")
            ? [.. Directory.EnumerateFileSystemEntries($"/sys/class/block/{disk}/holders")
                .Select(path => Path.GetFileName(path))]
            : [];

    /// <summary>Tells whether a disk is held by a multipath map alone, which continues without it.</summary>
    public static bool IsPath(string disk) =>
        Holders(disk) is [var holder] && $"/sys/class/block/{holder}/dm/uuid" is var uuid && File.Exists(uuid)
        && File.ReadAllText(uuid).StartsWith("mpath-", StringComparison.Ordinal);
}
