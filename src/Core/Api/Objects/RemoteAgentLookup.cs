using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.Objects;

/// <summary>Looks up on other nodes the agents that this node lacks; a witness may have none.</summary>
internal sealed class RemoteAgentLookup(INodeClients nodes, NodeIdentity self, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Finds out whether another node, of those that are online, has an agent of this full name.</summary>
    public async Task<bool> AnyAsync(ClusterSnapshot snapshot, string agent, CancellationToken ct) =>
        await FindAsync(snapshot, agent, ct) is not null;

    /// <summary>Returns the first description that such a node gives; null where none has the agent.</summary>
    public async Task<AgentInfo?> FindAsync(ClusterSnapshot snapshot, string agent, CancellationToken ct)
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
