using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Finds the agents that resources need and no driver of a node provides.</summary>
internal sealed class MissingDrivers(ClusterSnapshot snapshot)
{
    private readonly ILookup<string, string> _resources = snapshot.OfKind(Object.SpecOneofCase.Resource)
        .ToLookup(resource => AgentClass.Of(resource.Resource.Agent), resource => resource.Name());

    /// <summary>
    /// Classes of agents whose resources could not run on a node; those that are not looked for there do not count.
    /// </summary>
    public IReadOnlyCollection<string> On(string node)
    {
        var served = snapshot.Reports.GetValueOrDefault(node)?.Drivers
            .SelectMany(driver => driver.AgentClasses).ToHashSet() ?? [];
        var missing = _resources.Where(needed => !served.Contains(needed.Key)).ToList();
        if (missing.Count == 0)
        {
            return [];
        }

        var leftOut = snapshot.NotProbedOn(node);
        return [.. missing.Where(needed => needed.Any(resource => !leftOut.Contains(resource)))
            .Select(needed => needed.Key)];
    }
}
