using System.Collections.Concurrent;
using System.Diagnostics;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Checks whether this host could take a guest over, and whether libvirt starts it at boot.</summary>
internal sealed class GuestCheck(VolumeHooks volumes, Hypervisor hypervisor) : IHostCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>By whether the CPU is emulated.</summary>
    private readonly ConcurrentDictionary<bool, (HostCapabilities? Found, long Time)> _capabilities = [];

    /// <summary>Read once, because that takes several programs on Xen.</summary>
    private long? _memoryMiB;

    /// <summary>libvirt's UUID of this host; null until the host has been checked for a guest.</summary>
    public string? HostUuid =>
        _capabilities.Values.OrderByDescending(one => one.Time).FirstOrDefault().Found?.Uuid;

    public bool Concerns(string agent) => agent == LibvirtCatalogue.Domain.Name;

    public async ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var guest = GuestSpec.ReadLeniently(cluster: "", resource.Name, resource.Parameters);
        var host = await LookAsync(guest, cancellationToken);
        var obstacle = guest.Volumes.Select(volumes.ObstacleOf).FirstOrDefault(found => found is not null)
            ?? (host.Against(guest) is { } reason ? new ResourceObstacle("MK-GUEST-HOST", reason) : null);
        return new(obstacle, new GuestAutostart().LibvirtRemedy(guest.Name));
    }

    public async Task<GuestHost> LookAsync(GuestSpec guest, CancellationToken deadline)
    {
        _memoryMiB ??= await hypervisor.MemoryMiBAsync(deadline);
        var host = new GuestHost(
            _memoryMiB.Value, guest.Bridges.Where(bridge => Directory.Exists($"/sys/class/net/{bridge}")),
            hypervisor.OwnGuests, hypervisor.CanAccelerate, File.Exists(hypervisor.Socket))
        {
            IsXen = hypervisor is XenHypervisor,
            HasProgram = name => ToolEnvironment.Find(name) is not null,
        };
        return host is { IsXen: false, HasLibvirt: true }
            ? host with { Capabilities = await CapabilitiesAsync(guest) }
            : host;
    }

    /// <summary>They change with an upgrade, which is more likely while something is missing.</summary>
    private async Task<HostCapabilities?> CapabilitiesAsync(GuestSpec guest)
    {
        var isKnown = _capabilities.TryGetValue(guest.IsEmulated, out var last);
        var suffice = last.Found is not null && last.Found.Against(guest.Machine, guest.IsEmulated) is null;
        if (isKnown && Stopwatch.GetElapsedTime(last.Time) < TimeSpan.FromSeconds(suffice ? 600 : 15))
        {
            return last.Found;
        }

        string[] kind = ["--arch=x86_64", $"--virttype={(guest.IsEmulated ? "qemu" : "kvm")}", "--machine=q35"];
        var found = await hypervisor.TryVirshAsync(Patience, ["domcapabilities", .. kind]) is { } domain
            && await hypervisor.TryVirshAsync(Patience, "capabilities") is { } host
                ? HostCapabilities.Read(host, domain, await ExpandCpuAsync(domain, kind))
                : null;
        _capabilities[guest.IsEmulated] = (found, Stopwatch.GetTimestamp());
        return found;
    }

    /// <summary>The capabilities leave out the features that are part of the host's nearest model.</summary>
    private async Task<string?> ExpandCpuAsync(string capabilities, string[] kind)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, capabilities);
            return await hypervisor.TryVirshAsync(Patience, ["hypervisor-cpu-baseline", file, "--features", .. kind]);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
