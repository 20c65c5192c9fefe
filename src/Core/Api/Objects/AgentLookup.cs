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

    /// <summary>
    /// Finds the traits that differ from those known. A driver that declares none or does not answer changes nothing.
    /// </summary>
    public Task<Dictionary<string, AgentTraitsInfo>> FindNewTraitsAsync(
        ClusterSnapshot snapshot, IEnumerable<Object> changed, CancellationToken ct) =>
        FindNewTraitsAsync(snapshot, changed.Select(one => AgentOf(snapshot, one)).OfType<string>(), ct);

    /// <summary>The same by the agents' full names.</summary>
    public async Task<Dictionary<string, AgentTraitsInfo>> FindNewTraitsAsync(
        ClusterSnapshot snapshot, IEnumerable<string> agents, CancellationToken ct)
    {
        var found = new Dictionary<string, AgentTraitsInfo>();
        foreach (var agent in agents.Distinct())
        {
            if (await DescribeAsync(snapshot, agent, ct) is { Traits: { } traits }
                && !traits.Equals(snapshot.Agents.Of(agent)))
            {
                found[agent] = traits;
            }
        }

        return found;
    }

    private static string? AgentOf(ClusterSnapshot snapshot, Object changed) => changed switch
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
