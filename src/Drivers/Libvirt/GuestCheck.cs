using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Checks whether this host could take a guest over, and whether libvirt starts it at boot.</summary>
internal sealed class GuestCheck(VolumeHooks volumes, Hypervisor hypervisor, GuestLinks links) : IHostCheck
{
    /// <summary>Read once, because that takes several programs on Xen.</summary>
    private long? _memoryMiB;

    public HardwareSurvey Hardware { get; } = new(hypervisor);

    public static bool FiltersVlans(string bridge) => $"/sys/class/net/{bridge}/bridge/vlan_filtering" is var file
        && File.Exists(file) && File.ReadAllText(file).Trim() == "1";

    public bool Concerns(string agent) => agent == LibvirtCatalogue.Domain.Name;

    public async ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var guest = GuestSpec.ReadLeniently(cluster: "", resource.Name, resource.Parameters);
        var host = await LookAsync(guest, cancellationToken);
        var lack = guest.Volumes.Select(volumes.ObstacleOf).FirstOrDefault(found => found is not null)
            ?? (host.Against(guest) is { } reason ? new ResourceObstacle("MK-GUEST-HOST", reason) : null);
        // Only the code of a dead link drives a running guest away.
        var obstacle = links.Look(guest) switch
        {
            { Code: Carriers.Unreachable } dead when lack is not null =>
                new ResourceObstacle(dead.Code, $"{dead.Reason}, and {lack.Reason}"),
            var link => lack ?? link,
        };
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
            VlanBridges = [.. GuestHost.TaggedOf(guest).Where(FiltersVlans)],
            HasProgram = name => ToolEnvironment.Find(name) is not null,
        };
        return host is { IsXen: false, HasLibvirt: true }
            ? host with { Capabilities = await Hardware.CapabilitiesAsync(guest) }
            : host;
    }
}
