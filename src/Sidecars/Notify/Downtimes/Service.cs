using Microkernel.Model.Verdicts;
using Microkernel.Notify.Incidents;
using Microkernel.V1;

namespace Microkernel.Notify.Downtimes;

/// <summary>A group, a database or another resource, which serves while all its parts do. Pure.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Parts">What its clients need: neither jobs, nor single disabled resources without a check.</param>
internal sealed record Service(string Name, List<ResourceStatus> Parts)
{
    /// <summary>Gets the parts that run, or are promoted, on one node. Other clones outlast its loss.</summary>
    public IEnumerable<ResourceStatus> MovingParts => Parts.Where(part => !part.Cloned || part.Promotable);

    public static IEnumerable<Service> AllOf(GetStatusResponse status) =>
        from resource in status.Resources
        where !resource.Deleted && resource.HasClients()
        group resource by resource.Database?.Name ?? (resource.Group.Length > 0 ? resource.Group : resource.Name)
        into parts
        let wanted = parts.Where(part => part.Checked || part.EffectiveAvailability() != Availability.Stopped).ToList()
        select new Service(parts.Key, wanted.Count > 0 ? wanted : [.. parts]);

    /// <summary>Returns the part that keeps it from serving, the worst first; null if it serves.</summary>
    public ResourceStatus? Fault() => Parts.Where(part => !part.EffectiveAvailability().Serves())
        .MinBy(part => KindOf(part) switch { DowntimeKind.Unplanned => 0, DowntimeKind.Planned => 1, _ => 2 });

    /// <summary>Returns what the verdict on a part that does not serve counts as.</summary>
    public static DowntimeKind KindOf(ResourceStatus part) => part.EffectiveAvailability() switch
    {
        Availability.Unknown when part.State != RunState.Unclean => DowntimeKind.Unknown,
        Availability.Stopped => DowntimeKind.Planned,
        _ => part.Verdict is { Planned: true } ? DowntimeKind.Planned : DowntimeKind.Unplanned,
    };
}
