using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>The one call of NodeDriverService that cores make of each other by themselves.</summary>
internal sealed class SimulatedAgentService(NodeAgentCatalogue agents) : NodeDriverService.NodeDriverServiceBase
{
    public override Task<GetAgentResponse> GetAgent(GetAgentRequest request, ServerCallContext context) =>
        agents.DescribeAsync(request.Agent, context.CancellationToken);
}
