using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;

namespace Microkernel.Core.Drivers.Swapping;

/// <summary>Lists what may be active on this node, for a driver instance that is to adopt it.</summary>
internal sealed class ResourceInventory(LocalResources local, ClusterTracker tracker, SecretVault vault)
    : IResourceInventory
{
    public IReadOnlyList<AdoptedResource> ActiveBy(IReadOnlyCollection<string> agentClasses)
    {
        var found = new List<AdoptedResource>();
        foreach (var (name, record) in local.MaybeActive())
        {
            // What was never started has no agent recorded; what is there is then not known, and nothing to compare.
            if (!agentClasses.Contains(AgentClass.Of(record.Agent)))
            {
                continue;
            }

            var started = ResourceDefinition.Started(tracker.Current, vault, name, record)!;
            found.Add(new AdoptedResource
            {
                Resource = started.InstanceName,
                SpecGeneration = started.Generation,
                Agent = started.Agent,
                Parameters = { record.Parameters },
                SecretParameters = { started.SecretParameters.ToDictionary() },
            });
        }
        return found;
    }
}
