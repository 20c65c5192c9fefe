using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Checks whether this host could take a guest over, and whether libvirt starts it at boot.</summary>
internal sealed class GuestCheck(VolumeHooks volumes, Hypervisor hypervisor) : IHostCheck
{
    /// <summary>Read once, because that takes several programs on Xen.</summary>
    private long? _memoryMiB;

    public bool Concerns(string agent) => agent == LibvirtCatalogue.Domain.Name;

    public async ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var guest = new GuestSpec(cluster: "", resource.Name, resource.Parameters);
        _memoryMiB ??= await hypervisor.MemoryMiBAsync(cancellationToken);
        var host = new GuestHost(
            _memoryMiB.Value, guest.Bridges.Where(bridge => Directory.Exists($"/sys/class/net/{bridge}")),
            hypervisor.OwnGuests, hypervisor.CanAccelerate, File.Exists(hypervisor.Socket));
        var obstacle = guest.Volumes.Select(volumes.ObstacleOf).FirstOrDefault(found => found is not null)
            ?? (host.Against(guest) is { } reason ? new ResourceObstacle("MK-GUEST-HOST", reason) : null);
        return new(obstacle, new GuestAutostart().LibvirtRemedy(guest.Name));
    }
}
