using System.Xml.Linq;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>What this host's QEMU can give to a guest. Pure.</summary>
internal sealed record HostCapabilities(
    IReadOnlyList<string> Machines, IReadOnlyList<string> CpuModels, IReadOnlyList<string> CpuFeatures, bool HasUefi)
{
    /// <summary>Reads the output of "virsh capabilities" and "virsh domcapabilities".</summary>
    public static HostCapabilities Read(string host, string domain)
    {
        var machines = XElement.Parse(host).Elements("guest").Elements("arch")
            .Where(arch => Has(arch, "name", "x86_64")).Descendants("machine");
        var guest = XElement.Parse(domain);
        var modes = guest.Elements("cpu").Elements("mode").ToList();
        return new(
            [.. machines.Select(machine => machine.Value).Distinct()],
            // libvirt calls qemu64 unusable on Intel's CPUs because of SVM, which QEMU leaves out by itself.
            [.. modes.Elements("model").Where(one => Has(one, "usable", "yes")).Select(one => one.Value), "qemu64"],
            [.. modes.Elements("feature").Where(one => Has(one, "policy", "require"))
                .Select(one => one.Attribute("name")!.Value)],
            guest.Elements("os").Descendants("value").Any(value => value.Value == "efi"));

        static bool Has(XElement element, string attribute, string value) =>
            element.Attribute(attribute)?.Value == value;
    }

    /// <summary>Returns what it lacks for a machine; null for nothing.</summary>
    public string? Against(GuestMachine machine) => machine switch
    {
        _ when !Machines.Contains(machine.Type) => $"its QEMU has no machine type {machine.Type}",
        { IsPinned: true, CpuModel: { } model } when !CpuModels.Contains(model) => $"its CPU cannot provide {model}",
        { HasUefi: true } when !HasUefi => "it has no UEFI firmware (install ovmf)",
        _ => null,
    };
}
