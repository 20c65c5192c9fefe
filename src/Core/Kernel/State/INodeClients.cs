using Grpc.Core;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>Clients of the other nodes' cores.</summary>
internal interface INodeClients
{
    /// <summary>The client of a node's core.</summary>
    /// <exception cref="KeyNotFoundException">The node is not a member.</exception>
    NodeService.NodeServiceClient For(string node) => new(To(node));

    /// <summary>The way to a node's core.</summary>
    /// <exception cref="KeyNotFoundException">The node is not a member.</exception>
    CallInvoker To(string node);
}
