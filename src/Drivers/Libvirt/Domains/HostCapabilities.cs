using System.Xml.Linq;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>What this host's QEMU can give to a guest. Pure.</summary>
/// <param name="Machines">Its machine types.</param>
/// <param name="CpuModels">The models that QEMU calls usable.</param>
/// <param name="CpuFeatures">What the host's CPU has beyond the nearest model.</param>
/// <param name="HasUefi">Whether a firmware for UEFI is installed.</param>
internal sealed record HostCapabilities(
    IReadOnlyList<string> Machines, IReadOnlyList<string> CpuModels, IReadOnlyList<string> CpuFeatures, bool HasUefi)
{
    /// <summary>All models that libvirt has a name for.</summary>
    public IReadOnlyList<string> KnownModels { get; private init; } = [];

    /// <summary>All features of the host's CPU; null if libvirt could not list them.</summary>
    public IReadOnlyList<string>? AllFeatures { get; private init; }

    public string? Uuid { get; private init; }

    /// <summary>Reads what virsh prints.</summary>
    /// <param name="host">Of "capabilities".</param>
    /// <param name="domain">Of "domcapabilities".</param>
    /// <param name="baseline">Of "hypervisor-cpu-baseline --features" for that; null if it has failed.</param>
    public static HostCapabilities Read(string host, string domain, string? baseline)
    {
        var machines = XElement.Parse(host).Elements("guest").Elements("arch")
            .Where(arch => Has(arch, "name", "x86_64")).Descendants("machine");
        var guest = XElement.Parse(domain);
        var modes = guest.Elements("cpu").Elements("mode").ToList();
        return new(
            [.. machines.Select(machine => machine.Value).Distinct()],
            // libvirt calls qemu64 unusable on Intel's CPUs because of SVM, which QEMU leaves out by itself.
            [.. modes.Elements("model").Where(one => Has(one, "usable", "yes")).Select(one => one.Value), "qemu64"],
            [.. FeaturesIn(modes)],
            guest.Elements("os").Descendants("value").Any(value => value.Value == "efi"))
        {
            KnownModels = [.. modes.Elements("model").Select(one => one.Value), "qemu64"],
            AllFeatures = baseline is null ? null : [.. FeaturesIn([XElement.Parse(baseline), .. modes])],
            Uuid = XElement.Parse(host).Element("host")?.Element("uuid")?.Value,
        };
    }

    /// <summary>Returns what it lacks for a machine; null for nothing.</summary>
    /// <param name="machine">Of a guest.</param>
    /// <param name="isEmulated">Such a guest has always got as much of its model as QEMU can emulate.</param>
    public string? Against(GuestMachine machine, bool isEmulated) => machine switch
    {
        _ when !Machines.Contains(machine.Type) => $"its QEMU has no machine type {machine.Type}",
        { CpuModel: { } model } when !KnownModels.Contains(model) => $"its libvirt knows no CPU model {model}",
        { CpuModel: { } model } when (machine.IsPinned || !isEmulated) && !CpuModels.Contains(model) =>
            $"its CPU cannot provide {model}",
        _ when AllFeatures is not null && machine.CpuFeatures.Except(AllFeatures).FirstOrDefault() is { } feature =>
            $"its CPU has no feature {feature}",
        { HasUefi: true } when !HasUefi => "it has no UEFI firmware (install ovmf)",
        _ => null,
    };

    private static IEnumerable<string> FeaturesIn(IEnumerable<XElement> cpus) => cpus.Elements("feature")
        .Where(one => Has(one, "policy", "require")).Select(one => one.Attribute("name")!.Value);

    private static bool Has(XElement element, string attribute, string value) =>
        element.Attribute(attribute)?.Value == value;
}
