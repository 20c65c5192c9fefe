using System.Text.RegularExpressions;
using System.Xml.Linq;
using static Microkernel.Workflows.Descriptions;

namespace Microkernel.Workflows;

/// <summary>Reads an OVF file (DMTF DSP0243). Its writers differ in their namespaces. Pure.</summary>
public sealed partial class OvfDescriptor
{
    /// <summary>The values of ResourceType (DMTF, CIM_ResourceAllocationSettingData).</summary>
    private const string Processor = "3", Memory = "4", Ide = "5", Scsi = "6", Ethernet = "10", Disk = "17";

    private readonly XElement _envelope, _system;
    private readonly List<XElement> _items;

    private OvfDescriptor(XElement envelope, XElement system)
    {
        (_envelope, _system) = (envelope, system);
        var sizes = All(envelope, "DeploymentOptionSection").Elements().Where(one => Of(one, "id") is not null);
        var size = Of(sizes.OrderBy(one => Of(one, "default") is not ("true" or "1")).FirstOrDefault(), "id");
        _items =
        [
            .. (All(system, "VirtualHardwareSection").FirstOrDefault() ?? system).Descendants()
                .Where(item => Text(item, "ResourceType") is not null && Of(item, "bound") is null or "normal")
                .Where(item => Of(item, "configuration")?.Split(' ').Contains(size) != false),
        ];
    }

    /// <exception cref="MistakeException">It does not describe one virtual machine.</exception>
    public static ForeignGuest Read(string text)
    {
        var envelope = Parse(text, "Envelope", "path", "an OVF file");
        return All(envelope, "VirtualSystem").ToList() is [var system]
            ? new OvfDescriptor(envelope, system).Describe()
            : throw Mistakes.Refused(
                "path", "It does not describe exactly one guest in OVF 1.0 or later",
                "Export each guest by itself, or give its disk to 'mkctl create vm --image'.");
    }

    private static IEnumerable<XElement> All(XElement parent, string name) =>
        parent.Descendants().Where(one => one.Name.LocalName == name);

    private static string? Text(XElement? parent, string name) =>
        parent?.Elements().FirstOrDefault(one => one.Name.LocalName == name)?.Value.Trim() is [_, ..] it ? it : null;

    private static string? Of(XElement? element, string name) =>
        element?.Attributes().FirstOrDefault(one => one.Name.LocalName == name)?.Value is [_, ..] it ? it : null;

    /// <summary>Reads a quantity in units such as "byte * 2^20" or "MegaBytes".</summary>
    private static long MiBOf(string? quantity, string units)
    {
        var power = Power().Match(units) is { Success: true } given
            ? (int)NumberOf(given.Groups[1].Value)!
            : 10 * (1 + "KMGT".IndexOf(char.ToUpperInvariant(units.FirstOrDefault('b')), StringComparison.Ordinal));
        return long.TryParse(quantity, out var number) ? (long)Math.Ceiling(Math.ScaleB(number, power - 20)) : 0;
    }

    private List<XElement> Items(string type) => _items.FindAll(item => Text(item, "ResourceType") == type);

    private string? Setting(params string[] keys) => _system.Descendants()
        .Where(one => one.Name.LocalName is "Config" or "ExtraConfig" && keys.Contains(Of(one, "key")))
        .Select(one => Of(one, "value")?.ToLowerInvariant()).FirstOrDefault();

    private ForeignGuest Describe()
    {
        var (memory, system) = (Items(Memory).LastOrDefault(), All(_system, "OperatingSystemSection").FirstOrDefault());
        var hasUefi = Setting("firmware") == "efi"
            || All(_system, "Firmware").Any(one => Of(one, "type") is ['E', 'F', 'I', ..]);
        var isSecure = Setting("bootOptions.efiSecureBootEnabled", "uefi.secureBoot.enabled") == "true";
        var guest = new ForeignGuest
        {
            Name = Text(_system, "Name") ?? Of(_system, "id") ?? "",
            MemoryMiB = MiBOf(Text(memory, "VirtualQuantity"), Text(memory, "AllocationUnits") ?? "M"),
            Cpus = NumberOf(Text(Items(Processor).LastOrDefault(), "VirtualQuantity")) ?? 1,
            Firmware = !hasUefi ? "bios" : isSecure ? "uefi-secure" : "uefi",
            HasTpm = _items.Exists(item => Text(item, "ResourceSubType") == "vmware.vtpm"),
            IsWindows = Windows().IsMatch($"{Of(system, "osType")} {system?.Value}"),
        };
        var boot = All(_system, "BootOrderSection").Select(one => Of(one, "instanceId")).ToList();
        foreach (var (index, item) in Items(Disk).Index()
            .OrderBy(one => (uint)boot.IndexOf(Text(one.Item, "InstanceID") ?? "")))
        {
            AddDisk(guest, $"disk{index}", item);
        }

        // VirtualBox records the addresses only in its own section.
        var adapters = All(_system, "Adapter").Where(one => Of(one, "enabled") == "true").ToList();
        foreach (var (index, item) in Items(Ethernet).Index())
        {
            var mac = Text(item, "Address") ?? Of(adapters.ElementAtOrDefault(index), "MACAddress");
            var digits = string.Concat((mac ?? "").Where(char.IsAsciiHexDigit));
            var network = Text(item, "Connection") ?? $"card {index + 1}";
            if (Text(item, "AutomaticAllocation") == "false" && Items(Ethernet).Count > 1)
            {
                guest.Losses.Add($"The network card on '{network}' is left out, since it was not connected.");
                continue;
            }

            var model = Text(item, "ResourceSubType") ?? "e1000";
            var address = string.Join(':', digits.Chunk(2).Select(pair => new string(pair)));
            guest.Cards.Add(new(model, digits.Length == 12 ? address : null, network));
        }

        guest.Losses.AddRange(
            from item in _items.Except([.. Items(Disk), .. Items(Ethernet)])
            let kind = Text(item, "ResourceSubType")
            where Text(item, "HostResource") is not null || kind == "vmware.pcipassthrough"
            select $"The device '{Text(item, "ElementName") ?? Text(item, "Caption") ?? kind}' is left out.");
        if (All(_system, "Property").Any(one => Of(one, "userConfigurable") == "true"))
        {
            guest.Losses.Add("It gets no values for its OVF properties, such as a password or an address.");
        }

        return guest;
    }

    private void AddDisk(ForeignGuest guest, string place, XElement item)
    {
        var id = Text(item, "HostResource")?.Split('/')[^1];
        var disk = All(_envelope, "Disk").FirstOrDefault(one => Of(one, "diskId") == id);
        var file = All(_envelope, "File").FirstOrDefault(one => Of(one, "id") == (Of(disk, "fileRef") ?? id));
        var controller = Text(_items.Find(one => Text(one, "InstanceID") == Text(item, "Parent")), "ResourceType");
        var bus = controller == Ide ? "ide" : "sata";
        guest.Losses.AddRange(controller == Scsi ? [$"The disk {place} moves to SATA."] : []);
        var sizeMiB = Math.Max(0, MiBOf(Of(disk, "capacity"), Of(disk, "capacityAllocationUnits") ?? "byte"));
        if (Of(file, "href") is not { } name)
        {
            var isBlank = Of(disk, "fileRef") is null && sizeMiB > 0;
            guest.Disks.Add(new(place, null, bus) { SizeMiB = sizeMiB, IsBlank = isBlank });
        }
        else if (Of(file, "compression") is not (null or "identity") || Of(file, "chunkSize") is not null
            || Of(disk, "parentRef") is not null)
        {
            guest.Disks.Add(new(place, null, bus) { Whereabouts = $"{name}, which you have to unpack or join first" });
        }
        else
        {
            guest.Disks.Add(new(place, FileNameOf(Uri.UnescapeDataString(name)), bus) { SizeMiB = sizeMiB });
        }
    }

    [GeneratedRegex(@"2 *\^ *([0-9]{1,2})")]
    private static partial Regex Power();

    [GeneratedRegex("^win|windows", RegexOptions.IgnoreCase)]
    private static partial Regex Windows();
}
