using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>Looks up the agents that a change names, here or on other nodes: a witness may have none.</summary>
internal sealed class AgentLookup(NodeAgentCatalogue local, INodeClients nodes, NodeIdentity self, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Describes agents by their full names. Those that no node describes are left out.</summary>
    public async Task<Dictionary<string, AgentInfo>> DescribeAsync(
        ClusterSnapshot snapshot, IEnumerable<string> agents, CancellationToken ct)
    {
        var found = new Dictionary<string, AgentInfo>();
        foreach (var agent in agents.Distinct())
        {
            if (await DescribeAsync(snapshot, agent, ct) is { } description)
            {
                found[agent] = description;
            }
        }

        return found;
    }

    /// <summary>
    /// Finds the traits that differ from those known. A driver that declares none or does not answer changes nothing.
    /// </summary>
    public async Task<Dictionary<string, AgentTraitsInfo>> FindNewTraitsAsync(
        ClusterSnapshot snapshot, IEnumerable<string> agents, CancellationToken ct) =>
        NewTraits(snapshot, await DescribeAsync(snapshot, agents, ct));

    /// <summary>The same from descriptions that are at hand.</summary>
    public static Dictionary<string, AgentTraitsInfo> NewTraits(
        ClusterSnapshot snapshot, Dictionary<string, AgentInfo> described) => described
        .Where(agent => agent.Value.Traits is { } traits && !traits.Equals(snapshot.Agents.Of(agent.Key)))
        .ToDictionary(agent => agent.Key, agent => agent.Value.Traits);

    /// <summary>The full name of the agent that has to be asked about a changed object; null for none.</summary>
    public static string? AgentOf(ClusterSnapshot snapshot, Object changed) => changed switch
    {
        { Resource: { } resource } when AgentChecker.IsNew(snapshot, changed) => resource.Agent,
        { FenceDevice.Agent: var agent } when !BuiltInDevices.Has(agent) => AgentTraitsTable.FencePrefix + agent,
        _ => null,
    };

    private async Task<AgentInfo?> DescribeAsync(ClusterSnapshot snapshot, string agent, CancellationToken ct)
    {
        try
        {
            return (await local.DescribeAsync(agent, ct)).Agent;
        }
        catch (RpcException e)
        {
            // An agent that is there and cannot describe itself would not do so elsewhere.
            return e.StatusCode is StatusCode.FailedPrecondition or StatusCode.InvalidArgument
                ? null
                : await FindElsewhereAsync(snapshot, agent, ct);
        }
    }

    /// <summary>Finds out whether another node, of those that are online, has an agent of this full name.</summary>
    public async Task<bool> IsElsewhereAsync(ClusterSnapshot snapshot, string agent, CancellationToken ct) =>
        await FindElsewhereAsync(snapshot, agent, ct) is not null;

    /// <summary>Returns the first description that such a node gives; null where none has the agent.</summary>
    private async Task<AgentInfo?> FindElsewhereAsync(ClusterSnapshot snapshot, string agent, CancellationToken ct)
    {
        var asked = snapshot.Members.Where(m => m.Value.State == MemberState.Online && m.Key != self.Node)
            .Select(member => AskAsync(member.Key, agent, ct)).ToList();
        while (asked.Count > 0)
        {
            var answered = await Task.WhenAny(asked);
            if (await answered is { } description)
            {
                return description;
            }

            asked.Remove(answered);
        }

        return null;
    }

    private async Task<AgentInfo?> AskAsync(string node, string agent, CancellationToken ct)
    {
        try
        {
            var answer = await new NodeDriverService.NodeDriverServiceClient(nodes.To(node)).GetAgentAsync(
                new GetAgentRequest { Agent = agent }, deadline: time.DeadlineAfter(CallTimeout),
                cancellationToken: ct);
            return answer.Agent;
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException)
        {
            // What does not describe itself is there, too.
            return e is RpcException { StatusCode: StatusCode.FailedPrecondition } ? new AgentInfo() : null;
        }
    }
}
