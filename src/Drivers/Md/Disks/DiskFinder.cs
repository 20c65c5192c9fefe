using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Md.Disks;

/// <summary>Finds and reads the disks that legs are declared as.</summary>
internal static class DiskFinder
{
    private const string Sessions = "/sys/class/iscsi_session", Blocks = "/sys/class/block";

    /// <summary>Exit code of blkid(8) for a disk on which it recognizes nothing.</summary>
    private const int NothingFound = 2;

    public static HostTool Blkid { get; } = new("blkid", "util-linux", TimeSpan.FromMinutes(1));

    /// <summary>Returns the disk of a node; null while it does not answer.</summary>
    /// <param name="node">The node.</param>
    /// <param name="leg">The name of an iSCSI target, or a path.</param>
    /// <param name="cancellationToken">Ends the wait for a disk that hangs.</param>
    public static async Task<Disk?> ReadAsync(string node, string leg, CancellationToken cancellationToken)
    {
        try
        {
            if (DevicesOf(leg).FirstOrDefault(name => StateOf(name) == "running") is not { } device)
            {
                return null;
            }

            var path = $"/dev/{device}";
            var sectors = ulong.Parse(File.ReadAllText($"{Blocks}/{device}/size"), CultureInfo.InvariantCulture);
            var superblock = await Blocking.RunAsync(() => LegMetadata.ReadSuperblock(path), cancellationToken);
            var content = superblock is null ? await ProbeAsync(path, cancellationToken) : null;
            return new Disk(node, path, sectors, superblock, content) { SectorBytes = SectorBytesOf(device) };
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Returns the disks that answer, of legs by their nodes.</summary>
    public static async Task<List<Disk>> ReadAllAsync(
        IEnumerable<KeyValuePair<string, string>> legs, CancellationToken cancellationToken) =>
        [.. (await Task.WhenAll(legs.Select(leg => ReadAsync(leg.Key, leg.Value, cancellationToken)))).OfType<Disk>()];

    /// <summary>Whether a disk, as "sdb", is gone or fails all I/O. One whose I/O waits is not lost yet.</summary>
    public static bool IsLost(string device)
    {
        try
        {
            return StateOf(device) is not ("running" or "blocked" or "quiesce");
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>Whether this host has the disk of a leg, and that fails all I/O.</summary>
    public static bool IsFailing(string leg)
    {
        try
        {
            return DevicesOf(leg).ToList() is [_, ..] devices && devices.TrueForAll(IsLost);
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Returns the logical sector size of a block device, as "sdb1" or "md0".</summary>
    public static int SectorBytesOf(string device)
    {
        var folder = new DirectoryInfo($"{Blocks}/{device}").ResolveLinkTarget(returnFinalTarget: true)!.FullName;
        var disk = File.Exists($"{folder}/partition") ? Path.GetDirectoryName(folder) : folder;
        return int.Parse(File.ReadAllText($"{disk}/queue/logical_block_size"), CultureInfo.InvariantCulture);
    }

    private static IEnumerable<string> DevicesOf(string leg)
    {
        if (leg.StartsWith('/'))
        {
            return [Path.GetFileName(File.ResolveLinkTarget(leg, returnFinalTarget: true)?.FullName ?? leg)];
        }

        // session3/device/target2:0:0/2:0:0:1/block/sdb
        return from session in Directory.EnumerateDirectories(Sessions)
               where File.ReadAllText($"{session}/targetname").Trim() == leg
               let disks = Directory.EnumerateDirectories($"{session}/device", "target*")
                   .SelectMany(Directory.EnumerateDirectories).Select(lun => $"{lun}/block").Where(Directory.Exists)
                   .SelectMany(Directory.EnumerateDirectories).ToList()
               where disks.Count == 1
               select Path.GetFileName(disks[0]);
    }

    /// <summary>Returns the state of a SCSI disk; other disks have none, and run while they exist.</summary>
    private static string StateOf(string device) =>
        Directory.Exists($"{Blocks}/{device}/device/scsi_disk")
            ? File.ReadAllText($"{Blocks}/{device}/device/state").Trim()
            : Directory.Exists($"{Blocks}/{device}") ? "running" : "gone";

    private static async Task<string?> ProbeAsync(string path, CancellationToken cancellationToken)
    {
        var result = await Blkid.TryRunAsync(
            cancellationToken, "--probe", "--output=value", "--match-tag=TYPE", "--match-tag=PTTYPE", path);
        if (result.ExitCode != NothingFound)
        {
            return result.StandardOutput.Trim().Split('\n')[0] is { Length: > 0 } type ? type : "something";
        }

        // It says the same of a disk that it could not read.
        await Blocking.RunAsync(() => LegMetadata.ReadSuperblock(path), cancellationToken);
        return result.Output.Length == 0 ? null : throw new IOException(result.Output);
    }
}
