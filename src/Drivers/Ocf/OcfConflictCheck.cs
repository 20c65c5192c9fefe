using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds Pacemaker, addresses that are taken, unguarded starts at boot, and harmful settings.</summary>
internal sealed class OcfConflictCheck(BootCheck boot, ForeignSettings settings, TimeProvider time) : IConflictCheck
{
    public async Task<FindConflictsResponse> FindAsync(
        IReadOnlyList<CheckedResource> resources, CancellationToken cancellationToken)
    {
        var owners = await Neighbours.AskAsync(
            resources.Select(AddressOf).OfType<ServiceAddress>(), time, cancellationToken);
        var rival = Pacemaker.Runs
            ? "Pacemaker runs, and could start the same service or fence this host. Take its services over with "
                + "'mkctl migrate', or if it has none: systemctl disable --now pacemaker"
            : null;
        return new()
        {
            Conflicts = { Each(resource => rival ?? OfBoot(resource) ?? settings.Against(resource)) },
            TakenAddresses = { Each(resource => OfOwner($"{AddressOf(resource)?.Ip}")) },
        };

        Dictionary<string, string> Each(Func<CheckedResource, string?> find) => (
            from resource in resources
            let conflict = find(resource)
            where conflict is not null
            select (resource.Name, conflict)).ToDictionary();

        string? OfOwner(string address) => owners.TryGetValue(address, out var mac)
            ? $"another machine ({mac}) already answers for {address}. Choose a free address"
            : null;
    }

    private static ServiceAddress? AddressOf(CheckedResource resource) =>
        ServiceAddress.Of(resource.Agent, resource.Parameters);

    /// <summary>A line of fstab may have another mount point, and guests start without a unit.</summary>
    private string? OfBoot(CheckedResource resource) =>
        resource.Agent.Split(':') is ["ocf", _, "Filesystem" or "VirtualDomain" or "Xen"]
        && boot.RemedyFor(resource) is { } remedy
            ? $"the host also starts it at boot: {remedy}"
            : null;
}
