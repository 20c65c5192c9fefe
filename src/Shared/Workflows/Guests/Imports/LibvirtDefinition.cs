using System.Xml.Linq;
using static Microkernel.Workflows.Descriptions;

namespace Microkernel.Workflows;

/// <summary>Reads a guest as "virsh dumpxml" prints it. Pure.</summary>
public static class LibvirtDefinition
{
    /// <summary>Devices that belong to one host, or hold data that would stay behind.</summary>
    private static readonly string[] BoundDevices = ["hostdev", "filesystem", "tpm", "shmem", "memory"];

    /// <exception cref="MistakeException">It is no definition, or the guest would lose something.</exception>
    public static ForeignGuest Read(string text)
    {
        var domain = Parse(text, "domain", "definition", "the output of 'virsh dumpxml'");
        var (system, devices) = (domain.Element("os") ?? new XElement("os"), domain.Elements("devices").ToList());
        var disks = devices.Elements("disk").Where(disk => disk.Attribute("device")?.Value is not ("cdrom" or "floppy"))
            .OrderBy(disk => NumberOf(Of(disk, "boot", "order")) ?? long.MaxValue).ToList();
        string[] obstacles =
        [
            .. MachineObstacles(domain, system), .. disks.Select(ObstacleOfDisk).OfType<string>(),
            .. devices.Elements("interface").Select(ObstacleOfCard).OfType<string>(),
        ];
        if (obstacles.Length > 0)
        {
            throw Mistakes.Refused(
                "definition", "The guest cannot be adopted",
                "Change the guest and export it again, or run it as it is with ocf:heartbeat:VirtualDomain.",
                obstacles);
        }

        var guest = new ForeignGuest
        {
            Name = domain.Element("name")?.Value.Trim() ?? "",
            MemoryMiB = (MemoryKiB(domain)!.Value + 1023) / 1024,
            Cpus = NumberOf(Of(domain, "vcpu", "current") ?? domain.Element("vcpu")?.Value) ?? 1,
            Firmware = FirmwareOf(system),
            Variables = VariablesOf(system),
            IsWindows = Of(domain, "clock", "offset") == "localtime",
            IsQ35 = Of(system, "type", "machine")?.Contains("q35", StringComparison.Ordinal) == true,
            Uuid = UuidOf(domain.Element("uuid")?.Value),
        };
        guest.Disks.AddRange(disks.Select(DiskOf));
        guest.Cards.AddRange(devices.Elements("interface").Select(CardOf));
        guest.Settings["machine"] = guest.IsQ35 ? "q35" : "";
        guest.Settings["accelerator"] = domain.Attribute("type")?.Value == "qemu" ? "tcg" : "";
        guest.Settings["cpu-model"] = Of(domain, "cpu", "mode") is null or "custom"
            ? domain.Element("cpu")?.Element("model")?.Value.Trim() ?? ""
            : "";
        var hasAgent = devices.Elements("channel").Any(one => Of(one, "target", "name") == "org.qemu.guest_agent.0");
        guest.Settings["profile"] = hasAgent ? "linux" : "";
        return guest;
    }

    private static long? MemoryKiB(XElement domain) =>
        (domain.Element("currentMemory") ?? domain.Element("memory")) is { } memory
        && memory.Attribute("unit")?.Value is null or "KiB"
            ? NumberOf(memory.Value)
            : null;

    private static string FirmwareOf(XElement system) =>
        system.Attribute("firmware")?.Value != "efi" && Of(system, "loader", "type") != "pflash" ? "bios"
        : Of(system, "loader", "secure") == "yes" || system.Descendants("feature").Any(
            one => one.Attribute("name")?.Value == "secure-boot" && one.Attribute("enabled")?.Value == "yes")
            ? "uefi-secure"
            : "uefi";

    private static ForeignDisk? VariablesOf(XElement system) =>
        system.Element("nvram")?.Value.Trim() is ['/', ..] file
        && system.Element("loader")?.Value.Contains("4M", StringComparison.Ordinal) == true
            ? new("nvram", file, "") { IsRaw = Of(system, "nvram", "format") is null or "raw" }
            : null;

    private static string? SourceOf(XElement disk) => Of(disk, "source", "file") ?? Of(disk, "source", "dev");

    private static ForeignDisk DiskOf(XElement disk) =>
        new(Of(disk, "target", "dev") ?? "", SourceOf(disk), Of(disk, "target", "bus")!)
        {
            IsRaw = Of(disk, "driver", "type") == "raw",
        };

    private static ForeignCard CardOf(XElement card) => new(
        Of(card, "model", "type") ?? "rtl8139", Of(card, "mac", "address"),
        $"{Of(card, "source", "bridge")}:{card.Descendants("tag").Attributes("id").FirstOrDefault()?.Value}".Trim(':'))
    { IsOnBridge = true };

    private static string? ObstacleOfDisk(XElement disk)
    {
        var name = $"The disk {Of(disk, "target", "dev")}";
        if (SourceOf(disk) is not ['/', ..])
        {
            return $"{name} is not a file or a block device. Copy it to one with 'qemu-img convert'.";
        }

        if (Of(disk, "target", "bus") is not ("virtio" or "scsi" or "sata" or "ide"))
        {
            return $"{name} is not on virtio, SCSI, SATA or IDE. Change that, and check that the guest still boots.";
        }

        return disk.Descendants().FirstOrDefault(
            part => part.Name.LocalName is "shareable" or "readonly" or "encryption") is { } marked
            ? $"{name} has <{marked.Name}>, which a volume cannot have."
            : null;
    }

    private static string? ObstacleOfCard(XElement card)
    {
        if (Of(card, "mac", "address") is not { } address)
        {
            return "A network card has no MAC address. Export the guest with 'virsh dumpxml'.";
        }

        var isTrunk = Of(card, "vlan", "trunk") == "yes" || card.Descendants("tag").Count() > 1;
        return card.Attribute("type")?.Value != "bridge" || Of(card, "source", "bridge") is null || isTrunk
            || card.Elements().Any(part => part.Name.LocalName is "virtualport" or "filterref")
                ? $"The network card {address} is not on a plain bridge of the host, without a VLAN trunk or a filter."
                : null;
    }

    private static string? Of(XElement parent, string element, string attribute) =>
        parent.Element(element)?.Attribute(attribute)?.Value;

    private static IEnumerable<string> MachineObstacles(XElement domain, XElement system)
    {
        (bool Applies, string Obstacle)[] checks =
        [
            (domain.Attribute("id") is not null,
                "It was running, so its disks are still changing. Shut it down, and export it again."),
            (domain.Attribute("type")?.Value is not ("kvm" or "qemu")
                || Of(system, "type", "arch") is not ("x86_64" or "i686"), "It is not a KVM or QEMU guest for x86."),
            (system.Element("kernel") is not null, "It does not boot from its disk."),
            (MemoryKiB(domain) is null or 0, "Its memory is not given in KiB. Export the guest with 'virsh dumpxml'."),
        ];
        return checks.Where(check => check.Applies).Select(check => check.Obstacle).Concat(
            BoundDevices.Where(kind => domain.Elements("devices").Elements(kind).Any())
                .Select(kind => $"It has a <{kind}> device, which cannot follow it to another host."));
    }
}
