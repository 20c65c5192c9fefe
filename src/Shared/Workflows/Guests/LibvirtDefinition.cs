using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Microkernel.Workflows;

/// <summary>An existing guest, as "virsh dumpxml" prints it, in the terms of libvirt:domain. Pure.</summary>
public sealed class LibvirtDefinition
{
    /// <summary>Devices that belong to one host, or hold data that would stay behind.</summary>
    private static readonly string[] BoundDevices = ["hostdev", "filesystem", "tpm", "shmem", "memory"];

    private readonly XElement _domain;

    private LibvirtDefinition(XElement domain) => _domain = domain;

    public string Name => _domain.Element("name")?.Value.Trim() ?? "";

    /// <summary>Paths of its disks' images, beginning with the one that it boots from.</summary>
    public IReadOnlyList<string> Images =>
    [
        .. Disks.OrderBy(disk => NumberOf(Of(disk, "boot", "order")) ?? long.MaxValue)
            .Select(disk => Of(disk, "source", "file")!),
    ];

    /// <summary>All parameters except its volumes.</summary>
    public Dictionary<string, string> Parameters => new Dictionary<string, string>
    {
        ["memory"] = $"{(MemoryKiB + 1023) / 1024}M",
        ["cpus"] = Of(_domain, "vcpu", "current") ?? _domain.Element("vcpu")?.Value.Trim() ?? "",
        ["cpu-model"] = Of(_domain, "cpu", "mode") is null or "custom"
            ? _domain.Element("cpu")?.Element("model")?.Value.Trim() ?? ""
            : "",
        ["bridges"] = string.Join(',', Devices("interface").Select(card => Of(card, "source", "bridge"))),
        ["mac-addresses"] = string.Join(',', Devices("interface").Select(card => Of(card, "mac", "address"))),
        ["accelerator"] = _domain.Attribute("type")?.Value == "qemu" ? "tcg" : "",
    }.Where(pair => pair.Value.Length > 0).ToDictionary();

    private long? MemoryKiB => (_domain.Element("currentMemory") ?? _domain.Element("memory")) is { } memory
        && memory.Attribute("unit")?.Value is null or "KiB"
        ? NumberOf(memory.Value)
        : null;

    private IEnumerable<XElement> Disks =>
        Devices("disk").Where(disk => disk.Attribute("device")?.Value is not ("cdrom" or "floppy"));

    /// <exception cref="MistakeException">It is no definition, or the guest would lose something.</exception>
    public static LibvirtDefinition Read(string text)
    {
        var definition = new LibvirtDefinition(Parse(text));
        List<string> obstacles =
        [
            .. definition.MachineObstacles(), .. definition.Disks.Select(ObstacleOfDisk).OfType<string>(),
            .. definition.Devices("interface").Select(ObstacleOfCard).OfType<string>(),
        ];
        return obstacles.Count == 0
            ? definition
            : throw Mistakes.Refused(
                "definition", "The guest cannot be adopted",
                "Change the guest and export it again, or run it as it is with ocf:heartbeat:VirtualDomain.",
                [.. obstacles]);
    }

    private static XElement Parse(string text)
    {
        const string Expected = "the output of 'virsh dumpxml'";
        try
        {
            var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit };
            using var reader = XmlReader.Create(new StringReader(text), settings);
            var root = XElement.Load(reader);
            return root.Name == "domain" ? root : throw Mistakes.Invalid("definition", null, Expected);
        }
        catch (XmlException e)
        {
            throw Mistakes.Invalid("definition", null, $"{Expected}: {e.Message}");
        }
    }

    private static string? ObstacleOfDisk(XElement disk)
    {
        var name = $"The disk {Of(disk, "target", "dev")}";
        if (Of(disk, "source", "file") is not ['/', ..])
        {
            return $"{name} is not a file. Copy it to one with 'qemu-img convert'.";
        }

        if (Of(disk, "target", "bus") != "virtio")
        {
            return $"{name} is not a virtio disk. Make it one, and check that the guest still boots.";
        }

        return disk.Descendants().FirstOrDefault(
            part => part.Name.LocalName is "shareable" or "readonly" or "encryption") is { } marked
            ? $"{name} has <{marked.Name}>, which a volume cannot have."
            : null;
    }

    private static string? ObstacleOfCard(XElement card)
    {
        var address = Of(card, "mac", "address");
        if (address is null)
        {
            return "A network card has no MAC address. Export the guest with 'virsh dumpxml'.";
        }

        if (card.Attribute("type")?.Value != "bridge" || Of(card, "source", "bridge") is null
            || card.Elements().Any(part => part.Name.LocalName is "vlan" or "virtualport" or "filterref"))
        {
            return $"The network card {address} is not on a plain bridge of the host, without a VLAN tag or a filter.";
        }

        return Of(card, "model", "type") == "virtio" ? null : $"The network card {address} is not a virtio card.";
    }

    private static string? Of(XElement parent, string element, string attribute) =>
        parent.Element(element)?.Attribute(attribute)?.Value;

    private static long? NumberOf(string? text) =>
        uint.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private IEnumerable<XElement> Devices(string kind) => _domain.Elements("devices").Elements(kind);

    private IEnumerable<string> MachineObstacles()
    {
        var system = _domain.Element("os") ?? new XElement("os");
        (bool Applies, string Obstacle)[] checks =
        [
            (_domain.Attribute("id") is not null,
                "It was running, so its disks are still changing. Shut it down, and export it again."),
            (_domain.Attribute("type")?.Value is not ("kvm" or "qemu")
                || Of(system, "type", "arch") is not ("x86_64" or "i686"), "It is not a KVM or QEMU guest for x86."),
            (system.Attribute("firmware")?.Value == "efi" || Of(system, "loader", "type") == "pflash"
                || system.Element("kernel") is not null, "It does not boot from its disk by BIOS."),
            (MemoryKiB is null or 0, "Its memory is not given in KiB. Export the guest with 'virsh dumpxml'."),
            (!Disks.Any(), "It has no disk."),
        ];
        return checks.Where(check => check.Applies).Select(check => check.Obstacle).Concat(
            BoundDevices.Where(kind => Devices(kind).Any())
                .Select(kind => $"It has a <{kind}> device, which cannot follow it to another host."));
    }
}
