using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>Takes an empty disk for a pool.</summary>
internal static class PoolDisk
{
    /// <summary>Begins the UUID of our physical volumes, so that one is recognized after a power cut.</summary>
    private const string Mark = "MicroK-erne-lPoo-l";

    private const int HeadBytes = 1 << 20;

    private static readonly HostTool Wipefs = new("wipefs", "util-linux", DrbdParts.ToolTimeout);

    /// <summary>Makes it a physical volume without a group, unless an interrupted attempt has done so.</summary>
    /// <exception cref="ResourceActionException">It is missing, or holds data.</exception>
    public static async Task ClaimAsync(string disk, CancellationToken deadline)
    {
        if (!File.Exists(disk))
        {
            throw new ResourceActionException(Outcome.FailedHere, $"there is no disk {disk}");
        }

        var found = await Wipefs.RunAsync(deadline, "--no-act", "--noheadings", "--output=TYPE,UUID", disk);
        if (found.Contains(Mark, StringComparison.Ordinal))
        {
            if ((await Lvm.RunAsync(deadline, "pvs", "--noheadings", "-o", "vg_name", disk)).Trim() is [_, ..] group)
            {
                throw new ResourceActionException(
                    Outcome.FailedHere, $"{disk} holds data (the pool {group}), and was left as it is");
            }

            return;
        }

        var content = found.Trim().Length > 0 ? found.Trim().Split(' ', '\n')[0]
            : !BeginsWithZeros(disk) ? "its first MiB is not blank"
            : null;
        if (content is not null)
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"{disk} holds data ({content}), and was left as it is. Name an empty disk, or erase this one: "
                + $"wipefs --all {disk}; dd if=/dev/zero of={disk} bs=1M count=1 conv=fsync");
        }

        var uuid = Mark + $"{Guid.NewGuid():N}"[^17..];
        await Lvm.RunAsync(deadline, "pvcreate", "--norestorefile", "--uuid", uuid, disk);
    }

    /// <summary>Returns a path that names the same disk after a boot, if udev has one.</summary>
    public static string LastingPathOf(string disk)
    {
        const string Folder = "/dev/disk/by-id";
        var device = SystemCalls.RealPath(disk, 0);
        return (Directory.Exists(Folder) && device is not null ? Directory.GetFiles(Folder) : [])
            .Where(link => !link.Contains("/lvm-pv-", StringComparison.Ordinal))
            .OrderBy(link => link != disk).ThenBy(link => link, StringComparer.Ordinal)
            .FirstOrDefault(link => SystemCalls.RealPath(link, 0) == device, disk);
    }

    /// <summary>Overwrites the first MiB of a device with zeros.</summary>
    public static void EraseHead(string device)
    {
        using var file = new FileStream(device, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        file.Write(new byte[HeadBytes]);
        file.Flush(flushToDisk: true);
    }

    private static bool BeginsWithZeros(string disk)
    {
        using var file = new FileStream(disk, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var head = new byte[HeadBytes];
        file.ReadAtLeast(head, HeadBytes, throwOnEndOfStream: false);
        return !head.AsSpan().ContainsAnyExcept((byte)0);
    }
}
