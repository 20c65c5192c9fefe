using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>Asks drivers for the traits of the agents that a change of the configuration names.</summary>
internal sealed class AgentTraitsLookup(NodeAgentCatalogue local, RemoteAgentLookup remote)
{
    /// <summary>
    /// Finds the traits that differ from those known. A driver that declares none or does not answer changes nothing.
    /// </summary>
    public async Task<Dictionary<string, AgentTraitsInfo>> FindNewAsync(
        ClusterSnapshot snapshot, IEnumerable<Object> changed, CancellationToken ct)
    {
        var found = new Dictionary<string, AgentTraitsInfo>();
        foreach (var agent in changed.Select(one => AgentOf(snapshot, one)).OfType<string>().Distinct())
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
                : await remote.FindAsync(snapshot, agent, ct);
        }
    }
}
