using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Finds the hosts that may be on, but on which no agent can look for a resource. Starts do not wait for them, because
/// the cluster has started nothing there, and a host that is down for repair must not prevent a recovery. Pure.
/// </summary>
internal sealed class BlindSpots(ClusterSnapshot snapshot)
{
    private readonly Dictionary<string, List<string>> _ofAgents = [];

    /// <summary>By node, why a copy that a person has started would not be seen.</summary>
    public Dictionary<string, string> Of(string resource) => (
        from node in Candidates(resource)
        let at = new ResourceOnNode(node, resource)
        let reason = ReasonAt(at)
        where reason is not null && Claims.IsLookedFor(snapshot, at) && !Claims.IsHeld(snapshot, at)
        orderby node
        select KeyValuePair.Create(node, reason)).ToDictionary();

    /// <summary>Without Files, the answer is the same for all resources of an agent.</summary>
    private IEnumerable<string> Candidates(string resource)
    {
        if (snapshot.FilesOf(resource).Any() || snapshot.DeclarationOf(resource)?.Resource.Agent is not { } agent)
        {
            return snapshot.Members.Keys;
        }

        return _ofAgents.TryGetValue(agent, out var nodes)
            ? nodes
            : _ofAgents[agent] = [.. snapshot.Members.Keys.Where(node => ReasonAt(new(node, resource)) is not null)];
    }

    private string? ReasonAt(ResourceOnNode at)
    {
        if (snapshot.Reports.GetValueOrDefault(at.Node) is not { } report
            || snapshot.DeclarationOf(at.Resource) is not { Resource: var declared })
        {
            return null;
        }

        var member = snapshot.Members[at.Node];
        if (member.State != MemberState.Online)
        {
            return report.Left && member.Proof is null ? "the node is down, and is probed when it returns" : null;
        }

        var agentClass = AgentClass.Of(declared.Agent);
        return report.Drivers.Any(driver => driver.AgentClasses.Contains(agentClass))
            ? LocalFiles.WhyUnfit(snapshot, at.Node, at.Resource)
            : $"no driver there runs {agentClass} agents";
    }
}
