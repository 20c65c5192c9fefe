using Grpc.Core;
using Microkernel.Kernel.State;
using Simulation.Cluster.Calls;

namespace Simulation.Cluster.Hosts;

/// <summary>The ways from one core to the others.</summary>
internal sealed class SimulatedNodes(ClusterWorld world, SimulatedHost self, TimeProvider time) : INodeClients
{
    public CallInvoker To(string node)
    {
        var host = world.Hosts.FirstOrDefault(other => other.Name == node)
            ?? throw new KeyNotFoundException($"{node} is not a member of this cluster");
        return new SimulatedCalls(
            world, time,
            () => host.Core is { } core && !world.Consensus.Network.IsRefused(self.Id, host.Id)
                ? new Endpoint(core.Process, core.Calls)
                : null,
            back => !host.HasPower || (back
                ? world.Consensus.Network.IsCut(host.Id, self.Id)
                : world.Consensus.Network.IsCut(self.Id, host.Id)))
        {
            AnswerDelayMs = host.AnswerDelayMs,
        };
    }
}
