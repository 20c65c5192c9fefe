using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Watches the cables behind the guests' bridges. The core moves a guest away from a dead one.</summary>
internal sealed class GuestLinks(TimeProvider time)
{
    private readonly Carriers _carriers = new(time);
    private readonly Cables _cables = new();
    private readonly ConcurrentDictionary<string, List<ResourceObstacle?>> _found = [];

    /// <summary>Is called about every second, for one guest at a time.</summary>
    public ResourceObstacle? Look(GuestSpec guest)
    {
        var cabled = guest.LastingBridges.Where(bridge => !_cables.IsForGuestsOnly(bridge));
        _found[guest.Name] = [.. cabled.Select(_carriers.Against)];
        return _found[guest.Name].OfType<ResourceObstacle>().MaxBy(IsDead);
    }

    /// <summary>For a guest that runs here. It counts as down only if none of its bridges has a link.</summary>
    public ResourceProblem? ProblemOf(string guest)
    {
        var links = _found.GetValueOrDefault(guest, []);
        var remedy = $"Check the cable and the switch. To see why it does not move: mkctl why {guest}";
        return links.Find(IsDead) switch
        {
            null => null,
            var dead when links.TrueForAll(IsDead) =>
                new(dead.Code, $"Clients cannot reach {guest}, because {dead.Reason}.", remedy) { IsCritical = true },
            var dead => new("MK-GUEST-SETTING", $"{guest} lacks one of its networks: {dead.Reason}.", remedy),
        };
    }

    private static bool IsDead(ResourceObstacle? link) => link?.Code == Carriers.Unreachable;
}
