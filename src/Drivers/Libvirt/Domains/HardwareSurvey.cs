using System.Collections.Concurrent;
using System.Diagnostics;
using System.Xml.Linq;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Asks libvirt what this host's QEMU and CPU can do, and remembers it.</summary>
internal sealed class HardwareSurvey(Hypervisor hypervisor)
{
    /// <summary>No command lists the names that libvirt accepts.</summary>
    private const string FeatureMap = "/usr/share/libvirt/cpu_map/x86_features.xml";

    private const int FirstWithVlans = 11;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>By whether the CPU is emulated.</summary>
    private readonly ConcurrentDictionary<bool, (HostCapabilities? Found, long Time)> _capabilities = [];

    private readonly ConcurrentDictionary<string, string?> _expandedModels = [];

    /// <summary>libvirt's UUID of this host; null until the host has been checked for a guest.</summary>
    public string? HostUuid =>
        _capabilities.Values.OrderByDescending(one => one.Time).FirstOrDefault().Found?.Uuid;

    /// <summary>They change with an upgrade, which is more likely while something is missing.</summary>
    public async Task<HostCapabilities?> CapabilitiesAsync(GuestSpec guest)
    {
        var isKnown = _capabilities.TryGetValue(guest.IsEmulated, out var last);
        var found = await WithModelAsync(last.Found, guest.Machine.CpuModel);
        var suffice = found is not null && found.Against(guest.Machine, guest.IsEmulated) is null;
        if (isKnown && Stopwatch.GetElapsedTime(last.Time) < TimeSpan.FromSeconds(suffice ? 600 : 15))
        {
            return found;
        }

        found = await ReadAsync(guest);
        _expandedModels.Clear();
        _capabilities[guest.IsEmulated] = (found, Stopwatch.GetTimestamp());
        return await WithModelAsync(found, guest.Machine.CpuModel);
    }

    /// <summary>Returns a value for cpu-model that some CPUs provide; empty if their vendors differ.</summary>
    public async Task<string> CommonModelAsync(GuestSpec guest, string cpus) =>
        await BaselineAsync(guest, cpus) is { } baseline && await BaselineAsync(guest, cpus, "--features") is { } all
            ? HostCapabilities.ModelIn(baseline, all)
            : "";

    private async Task<HostCapabilities?> ReadAsync(GuestSpec guest)
    {
        if (await hypervisor.TryVirshAsync(Patience, ["domcapabilities", .. KindOf(guest)]) is not { } domain
            || await hypervisor.TryVirshAsync(Patience, "capabilities") is not { } host
            || await hypervisor.TryVirshAsync(Patience, "--version") is not { } release)
        {
            return null;
        }

        var names = File.Exists(FeatureMap)
            ? XElement.Load(FeatureMap).Elements("feature").Attributes("name").Select(name => name.Value).ToList()
            : null;
        var found = HostCapabilities.Read(host, domain, await BaselineAsync(guest, domain, "--features"));
        // virsh is of the same package as the daemon, and prints "11.3.0".
        var tags = Version.TryParse(release, out var version) && version.Major >= FirstWithVlans;
        return found with { KnownFeatures = names, TagsCards = tags };
    }

    private Task<string?> BaselineAsync(GuestSpec guest, string cpus, params string[] options) =>
        AskAboutAsync(cpus, "hypervisor-cpu-baseline", [.. options, .. KindOf(guest)]);

    private static string[] KindOf(GuestSpec guest) =>
        ["--arch=x86_64", $"--virttype={(guest.IsEmulated ? "qemu" : "kvm")}", "--machine=q35"];

    /// <summary>QEMU says only that a model is unusable, and not which features it would need.</summary>
    private async Task<HostCapabilities?> WithModelAsync(HostCapabilities? found, string? model)
    {
        if (model is null || found?.KnownModels.Except(found.CpuModels).Contains(model) != true)
        {
            return found;
        }

        if (!_expandedModels.TryGetValue(model, out var expanded))
        {
            var cpu = new XElement("cpu", new XElement("arch", "x86_64"), new XElement("model", model));
            expanded = _expandedModels[model] = await AskAboutAsync($"{cpu}", "cpu-baseline", "--features");
        }

        return expanded is null ? found : found.WithModel(expanded);
    }

    private async Task<string?> AskAboutAsync(string cpus, string command, params string[] options)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, cpus);
            return await hypervisor.TryVirshAsync(Patience, [command, file, .. options]);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
