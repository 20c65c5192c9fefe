using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Lists and describes the agents of this node's drivers.</summary>
internal sealed class NodeAgentCatalogue(DriverRegistry drivers, NodeIdentity self, TimeProvider time)
{
    private const string FencePrefix = "fence:";
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Describes an agent by its full name.</summary>
    /// <exception cref="RpcException">NOT_FOUND: no driver here has it; else what the driver answered.</exception>
    public async Task<GetAgentResponse> DescribeAsync(string name, CancellationToken ct)
    {
        var driver = (name.StartsWith(FencePrefix, StringComparison.Ordinal)
            ? drivers.Active(Capability.Fencing)
            : drivers.ActiveFor(name)) ?? throw new RpcException(new Status(
            StatusCode.NotFound,
            $"no driver on {self.Node} runs '{name}': expected a full name, such as ocf:heartbeat:IPaddr2"));
        var answer = await driver.Control.DescribeAgentAsync(
            new DescribeAgentRequest { Agent = name }, deadline: time.DeadlineAfter(CallTimeout),
            cancellationToken: ct);
        // The two messages have the same fields by the same numbers.
        return new GetAgentResponse { Agent = AgentInfo.Parser.ParseFrom(answer.Agent.ToByteString()) };
    }
}
