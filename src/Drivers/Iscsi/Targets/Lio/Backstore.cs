using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Iscsi.Targets.Lio;

/// <summary>A disk as the kernel's target knows it, before anybody can log in to it.</summary>
internal sealed class Backstore(ConfigTree tree, string iqn, LunSpec lun)
{
    private readonly string _path = $"core/{Plugin(lun.Kind)}_0/{iqn}.lun{lun.Number}";

    public string Path => _path;

    /// <summary>Finds the disks of a target that the kernel has, or those behind one LUN.</summary>
    public static IReadOnlyList<string> PathsOf(ConfigTree tree, string iqn, string? lun = null) =>
        [.. tree.Objects("core").SelectMany(plugin => tree.Objects($"core/{plugin}").Select(disk => (plugin, disk)))
            .Where(found => lun is null
                ? found.disk.StartsWith($"{iqn}.lun", StringComparison.Ordinal) : found.disk == $"{iqn}.lun{lun}")
            .Select(found => $"core/{found.plugin}/{found.disk}")];

    /// <summary>Tells the kernel of the disk; it opens it, and refuses where another program has it.</summary>
    public void Make()
    {
        tree.Make(_path);
        tree.Write($"{_path}/control", Control());
        // For operators; only this says it for every kind of disk.
        tree.Write($"{_path}/udev_path", lun.Device);
        tree.Write($"{_path}/enable", "1");
        // Only before the first export does the kernel take these.
        tree.Write($"{_path}/wwn/vpd_unit_serial", lun.Serial);
        Describe("vendor_id", lun.Vendor);
        Describe("product_id", lun.Product);
        Describe("revision", lun.Revision);
        if (lun.Kind != LunKind.File)
        {
            return;
        }

        if (lun.BlockSize is { } size)
        {
            tree.Write($"{_path}/attrib/block_size", $"{size}");
        }

        tree.Write($"{_path}/attrib/emulate_write_cache", lun.WriteCache == true ? "1" : "0");
    }

    /// <summary>Tells whether writes wait in this host's memory although they should not.</summary>
    public bool IsCachedUnasked() => lun is { Kind: LunKind.File, WriteCache: not true }
        && tree.Read($"{_path}/attrib/emulate_write_cache") == "1";

    /// <summary>Tells whether the kernel has this disk under this device and serial number.</summary>
    public bool IsThere() => tree.Exists(_path)
        && tree.Read($"{_path}/udev_path") == lun.Device
        && tree.Read($"{_path}/wwn/vpd_unit_serial").EndsWith(": " + lun.Serial, StringComparison.Ordinal);

    private static string Plugin(LunKind kind) => kind switch
    {
        LunKind.Block => "iblock",
        LunKind.File => "fileio",
        _ => "pscsi",
    };

    private void Describe(string attribute, string? value)
    {
        if (value is not null)
        {
            tree.Write($"{_path}/wwn/{attribute}", value);
        }
    }

    private string Control() => lun.Kind switch
    {
        LunKind.Block => $"udev_path={lun.Device},readonly={(lun.ReadOnly ? 1 : 0)}",
        LunKind.File => string.Create(
            CultureInfo.InvariantCulture,
            $"fd_dev_name={lun.Device},fd_dev_size={FileSize()}{(lun.WriteCache == true ? ",fd_buffered_io=1" : "")}"),
        _ => ScsiAddress(),
    };

    private long FileSize()
    {
        var file = new FileInfo(lun.Device);
        return file.Exists
            ? file.Length
            : throw new ResourceActionException($"there is no file {lun.Device} to export as LUN {lun.Number}");
    }

    /// <summary>The kernel wants host, channel, target and LUN of the device; sysfs has them as "2:0:0:1".</summary>
    private string ScsiAddress()
    {
        var device = new FileInfo(lun.Device).ResolveLinkTarget(returnFinalTarget: true)?.Name
            ?? System.IO.Path.GetFileName(lun.Device);
        var address = new DirectoryInfo($"/sys/class/block/{device}/device").LinkTarget?.Split('/')[^1].Split(':');
        return address is { Length: 4 }
            ? $"scsi_host_id={address[0]},scsi_channel_id={address[1]},"
                + $"scsi_target_id={address[2]},scsi_lun_id={address[3]}"
            : throw new ResourceActionException(
                $"{lun.Device} is no SCSI device, so its commands cannot be passed through");
    }
}
