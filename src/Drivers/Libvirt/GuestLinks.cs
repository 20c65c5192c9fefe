using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Watches the cables behind the guests' bridges. The core moves a guest away from a dead one.</summary>
/// <param name="time">The clock.</param>
/// <param name="folder">The kernel's folder of interfaces.</param>
internal sealed class GuestLinks(TimeProvider time, string folder = "/sys/class/net")
{
    private readonly Carriers _carriers = new(time, folder);
    private readonly Cables _cables = new(folder);
    private readonly ConcurrentDictionary<string, ResourceObstacle?> _found = [];

    /// <summary>Is called about every second, for one guest at a time.</summary>
    public ResourceObstacle? Look(GuestSpec guest) => _found[guest.Name] = guest.Bridges
        .Where(bridge => !_cables.IsForGuestsOnly(bridge)).Select(_carriers.Against).OfType<ResourceObstacle>()
        .MaxBy(obstacle => obstacle.Code == Carriers.Unreachable);

    /// <summary>For a guest that runs here.</summary>
    public ResourceProblem? ProblemOf(string guest) =>
        _found.GetValueOrDefault(guest) is not { Code: Carriers.Unreachable } obstacle ? null : new(
            obstacle.Code, $"Clients cannot reach {guest}, because {obstacle.Reason}.",
            $"Check the cable and the switch. To see why it does not move: mkctl why {guest}")
        { IsCritical = true };
}
