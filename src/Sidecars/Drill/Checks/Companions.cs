using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Finds what the other resources of one failover would bring to a target, and take from it.</summary>
internal sealed class Companions(ClusterQueries queries, DrillSnapshot snapshot, PlacementCheck plan)
{
    private readonly Dictionary<string, Provisions> _ofTargets = [];

    /// <summary>What the processes of a resource use on a node; without a type where that is not known.</summary>
    public async Task<HostFact> ServiceAsync(string resource, string node) =>
        ProcessesOf(resource, node) is { } question && await queries.ComparesServicesAsync(node)
            ? await queries.FactAsync(node, question)
            : new HostFact();

    public async Task<Provisions> ProvisionsAsync(string resource, string source, string target)
    {
        var common = await OfTargetAsync(target);
        var before = snapshot.Before(resource, target);
        var bringsStorage = false;
        foreach (var earlier in before.Where(one => HostRequirements.MayProvide(one.Resource.Agent)))
        {
            // What listens on a port is a server, not a mount or a disk.
            bringsStorage = bringsStorage
                || Provisions.PortsOf(await ServiceAsync(earlier.Name(), source)).All(one => one.IsUnix);
        }

        var addresses = before.Select(one => HostRequirements.AddressOf(one.Resource)).OfType<string>().ToList();
        return common with
        {
            Storage = bringsStorage,
            MoreThanAddresses = before.Count > addresses.Count,
            Addresses = addresses.Count > 0 ? addresses : common.Addresses,
            Paths = [.. before.Select(one => one.Resource.Parameters.GetValueOrDefault("link", ""))
                .Where(Path.IsPathRooted)],
        };
    }

    private async Task<Provisions> OfTargetAsync(string target)
    {
        if (_ofTargets.TryGetValue(target, out var known))
        {
            return known;
        }

        var starts = plan.Starts.Where(start => start.Target == target).ToList();
        _ofTargets[target] = new Provisions
        {
            Addresses =
                [.. starts.Select(start => HostRequirements.AddressOf(start.Resource.Resource)).OfType<string>()],
            Opened = await PortsAsync(starts.Select(start => (start.Resource.Name(), start.Source))),
            Freed = await PortsAsync(plan.Stops.Where(stop => stop.Node == target)),
        };
        return _ofTargets[target];
    }

    private async Task<List<SocketName>> PortsAsync(IEnumerable<(string Resource, string Node)> services)
    {
        var ports = new List<SocketName>();
        foreach (var host in services.GroupBy(one => one.Node, one => ProcessesOf(one.Resource, one.Node)))
        {
            if (host.OfType<HostQuestion>().ToList() is { Count: > 0 } questions
                && await queries.ComparesServicesAsync(host.Key))
            {
                ports.AddRange((await queries.FactsAsync(host.Key, questions)).SelectMany(Provisions.PortsOf));
            }
        }

        return ports;
    }

    private HostQuestion? ProcessesOf(string resource, string node) =>
        snapshot.Resource(resource) is { } declared && snapshot.InstanceOn(resource, node) is not null
            ? HostRequirements.Processes(declared)
            : null;
}
