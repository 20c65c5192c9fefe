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
    /// <summary>A kernel or microcode hides one or two. A CPU that lacks more is of another kind.</summary>
    private const int HiddenFeaturesMax = 4;

    /// <summary>A microcode update can take TSX away, and a guest that has it would no longer start.</summary>
    private static readonly string[] Tsx = ["hle", "rtm"];

    /// <summary>Systems such as RHEL 10 need these, and the nearest model of a desktop's CPU can be an Atom.</summary>
    private static readonly string[] Level3 = ["avx", "avx2", "bmi1", "bmi2", "f16c", "fma", "abm", "movbe"];

    /// <summary>The host's CPU as a model with differences, in libvirt's XML; empty if it does not tell.</summary>
    public string Cpu { get; private init; } = "";

    /// <summary>All models that libvirt has a name for.</summary>
    public IReadOnlyList<string> KnownModels { get; private init; } = [];

    /// <summary>All features of the host's CPU; null if libvirt could not list them.</summary>
    public IReadOnlyList<string>? AllFeatures { get; private init; }

    /// <summary>Whether libvirt can confine a card to a VLAN of a Linux bridge.</summary>
    public bool TagsCards { get; init; }

    public string? Uuid { get; private init; }

    /// <summary>All features that libvirt has a name for; null if they are not known.</summary>
    public IReadOnlyList<string>? KnownFeatures { get; init; }

    /// <summary>What the CPU lacks for the guest's model, which QEMU calls unusable; null if not known.</summary>
    private IReadOnlyList<string>? Lacks { get; init; }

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
        var own = modes.Where(mode => Has(mode, "name", "host-model")).Elements().ToList();
        return new(
            [.. machines.Select(machine => machine.Value).Distinct()],
            // libvirt calls qemu64 unusable on Intel's CPUs because of SVM, which QEMU leaves out by itself.
            [.. modes.Elements("model").Where(one => Has(one, "usable", "yes")).Select(one => one.Value), "qemu64"],
            [.. FeaturesIn(modes)],
            guest.Elements("os").Descendants("value").Any(value => value.Value == "efi"))
        {
            Cpu = own is [] ? "" : new XElement("cpu", own).ToString(SaveOptions.DisableFormatting),
            KnownModels = [.. modes.Elements("model").Select(one => one.Value), "qemu64"],
            AllFeatures = baseline is null ? null : [.. FeaturesIn([XElement.Parse(baseline), .. modes])],
            Uuid = XElement.Parse(host).Element("host")?.Element("uuid")?.Value,
        };
    }

    /// <summary>Turns the output of "hypervisor-cpu-baseline" into a value for cpu-model.</summary>
    /// <param name="baseline">It has the differences from its model.</param>
    /// <param name="expanded">With --features, it has all.</param>
    public static string ModelIn(string baseline, string expanded)
    {
        var cpu = XElement.Parse(baseline);
        var removed = FeaturesIn([cpu], "disable").Union(FeaturesIn([XElement.Parse(expanded)]).Intersect(Tsx));
        var added = FeaturesIn([cpu]).Intersect(Level3).Select(name => $",+{name}");
        return cpu.Element("model")!.Value + Without(removed.Where(IsOfGuest)) + string.Concat(added);
    }

    /// <param name="expanded">The output of "cpu-baseline --features" for the guest's model.</param>
    public HostCapabilities WithModel(string expanded) => AllFeatures is null
        ? this
        : this with { Lacks = [.. FeaturesIn([XElement.Parse(expanded)]).Except(AllFeatures).Where(IsOfGuest)] };

    /// <summary>Returns what it lacks for a machine; null for nothing.</summary>
    /// <param name="machine">Of a guest.</param>
    /// <param name="isEmulated">Such a guest has always got as much of its model as QEMU can emulate.</param>
    public string? Against(GuestMachine machine, bool isEmulated) => machine switch
    {
        _ when !Machines.Contains(machine.Type) => $"its QEMU has no machine type {machine.Type}",
        { CpuModel: { } model } when !KnownModels.Contains(model) => $"its libvirt knows no CPU model {model}",
        _ when (machine.IsPinned || !isEmulated) && AgainstModel(machine) is { } reason => reason,
        _ when AllFeatures is not null && machine.CpuFeatures.Except(AllFeatures).FirstOrDefault() is { } feature =>
            $"its CPU has no feature {feature}",
        _ when KnownFeatures is not null && machine.RemovedFeatures.Except(KnownFeatures).ToList() is [var name, ..] =>
            $"its libvirt knows no CPU feature {name}",
        { HasUefi: true } when !HasUefi => "it has no UEFI firmware (install ovmf)",
        _ => null,
    };

    private string? AgainstModel(GuestMachine machine) => Lacks?.Except(machine.RemovedFeatures).ToList() switch
    {
        _ when machine.CpuModel is null || CpuModels.Contains(machine.CpuModel) => null,
        [] when machine.RemovedFeatures.Count > 0 => null,
        { Count: > 0 and <= HiddenFeaturesMax } lacks =>
            $"its CPU has no {string.Join(", ", lacks)}; restart it with next.cpu-model={machine.Cpu}{Without(lacks)}",
        _ => $"its CPU cannot provide {machine.CpuModel}",
    };

    /// <summary>Intel's models list dozens of features for nested guests, which QEMU leaves out by itself.</summary>
    private static bool IsOfGuest(string feature) => !feature.StartsWith("vmx-", StringComparison.Ordinal);

    private static string Without(IEnumerable<string> features) => string.Concat(features.Select(name => $",-{name}"));

    private static IEnumerable<string> FeaturesIn(IEnumerable<XElement> cpus, string policy = "require") => cpus
        .Elements("feature").Where(one => Has(one, "policy", policy)).Select(one => one.Attribute("name")!.Value);

    private static bool Has(XElement element, string attribute, string value) =>
        element.Attribute(attribute)?.Value == value;
}
