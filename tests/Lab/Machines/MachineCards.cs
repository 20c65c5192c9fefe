using System.Text.Json.Nodes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Machines;

/// <summary>
/// The parts that make a machine that of its lab, in QEMU's terms: a network card for each network, and its disks.
/// </summary>
/// <remarks>A machine that boots finds them; one that resumes gets them while it runs.</remarks>
internal sealed class MachineCards(HostSpec host, string home)
{
    private const int WatchdogSlot = 15, FirstNetworkSlot = 16, FirstDiskSlot = 20;

    /// <summary>Gets the commands of the monitor that add them, in this order, and what each takes.</summary>
    public IEnumerable<(string Command, JsonObject Arguments)> Commands =>
        Watchdog().Concat(host.Networks.SelectMany(NetworkCard)).Concat(host.Machine!.Disks.SelectMany(Disk));

    /// <summary>Gets the same as options of QEMU's command line.</summary>
    public IEnumerable<string> Options => Commands.SelectMany(c => (string[])
    [
        c.Command switch { "netdev_add" => "-netdev", "blockdev-add" => "-blockdev", _ => "-device" },
        c.Arguments.ToJsonString(),
    ]);

    /// <summary>Gets the options for parts of the board, which a running machine cannot be given.</summary>
    public string[] Board => host.Machine!.Watchdog switch
    {
        "iTCO_wdt" => ["-machine", "q35", "-global", "ICH9-LPC.noreboot=false"],
        "ipmi_watchdog" => ["-device", "ipmi-bmc-sim,id=bmc", "-device", "isa-ipmi-kcs,bmc=bmc"],
        _ => [],
    };

    /// <summary>Gets the lines of <see cref="MachineHome.Cables"/>.</summary>
    public IEnumerable<string> Cables => host.Networks.Select((network, i) => $"{Mac(i)} {network}");

    /// <summary>Returns what QEMU calls the card of a host in a network.</summary>
    public static string IdOf(HostSpec host, string network) => $"net{host.Networks.ToList().IndexOf(network)}";

    /// <summary>Makes the disks that are not there yet.</summary>
    public void MakeDisks()
    {
        foreach (var disk in host.Machine!.Disks.Where(d => !File.Exists(FileOf(d))))
        {
            using var file = File.Open(FileOf(disk), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
            file.SetLength((long)disk.SizeMiB << 20);
        }
    }

    private IEnumerable<(string, JsonObject)> Watchdog() => host.Machine!.Watchdog == "i6300esb"
        ? [("device_add", new JsonObject
        {
            ["driver"] = "i6300esb",
            ["id"] = "card-watchdog",
            ["addr"] = $"{WatchdogSlot:x}",
        })]
        : [];

    private IEnumerable<(string, JsonObject)> NetworkCard(string network, int index)
    {
        var id = IdOf(host, network);
        yield return ("netdev_add", new JsonObject
        {
            ["type"] = "tap",
            ["id"] = id,
            ["ifname"] = host.PortOn(network),
            ["script"] = "no",
            ["downscript"] = "no",
        });
        var slot = FirstNetworkSlot + index;
        yield return ("device_add", Device("virtio-net-pci", slot, "netdev", id, "mac", Mac(index)));
    }

    private IEnumerable<(string, JsonObject)> Disk(DiskSpec disk, int index)
    {
        var id = $"disk{index}";
        yield return ("blockdev-add", new JsonObject
        {
            ["driver"] = "raw",
            ["node-name"] = id,
            ["cache"] = new JsonObject { ["no-flush"] = true },
            ["discard"] = "unmap",
            ["file"] = new JsonObject
            {
                ["driver"] = "file",
                ["filename"] = FileOf(disk),
                ["locking"] = disk.IsShared ? "off" : "auto",
            },
        });
        var device = Device("virtio-blk-pci", FirstDiskSlot + index, "drive", id, "serial", disk.Name);
        device["logical_block_size"] = disk.SectorBytes;
        device["physical_block_size"] = disk.SectorBytes;
        yield return ("device_add", device);
    }

    private static JsonObject Device(
        string driver, int slot, string backend, string id, string property, string value) => new()
        {
            ["driver"] = driver,
            ["id"] = $"card-{id}",
            ["addr"] = $"{slot:x}",
            [backend] = id,
            [property] = value,
        };

    private string Mac(int index) => MacOf(host, index);

    /// <summary>Returns the address of a machine's card in its n-th network.</summary>
    public static string MacOf(HostSpec host, int index) => $"52:54:00:00:{host.Number:x2}:{index:x2}";

    private string FileOf(DiskSpec disk) => Path.Combine(home, disk.IsShared ? "../.." : "", $"{disk.Name}.disk");
}
