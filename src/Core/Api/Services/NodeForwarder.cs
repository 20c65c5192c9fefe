using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Forwards calls that concern one node to that node's core.</summary>
internal sealed class NodeForwarder(INodeClients nodes, ClusterTracker tracker, NodeIdentity self)
{
    /// <summary>The other node's service; null when the call concerns this node.</summary>
    /// <exception cref="RpcException">NOT_FOUND: there is no such node.</exception>
    public NodeDriverService.NodeDriverServiceClient? Other(string node)
    {
        if (node.Length == 0 || node == self.Node)
        {
            return null;
        }

        try
        {
            return new NodeDriverService.NodeDriverServiceClient(nodes.To(node));
        }
        catch (KeyNotFoundException)
        {
            throw new RpcException(new Status(StatusCode.NotFound,
                $"no Node is named '{node}': there are " + string.Join(
                ", ", tracker.Current.OfKind(Object.SpecOneofCase.Node).Select(found => found.Name()))));
        }
    }

    /// <summary>Passes a call on; what the other core answers, well or badly, is the answer.</summary>
    public static Task<T> PassAsync<T>(
        string node, Func<CallOptions, AsyncUnaryCall<T>> call, ServerCallContext context) =>
        PassAsync(
            node, call, new CallOptions(deadline: context.Deadline, cancellationToken: context.CancellationToken));

    /// <summary>The same with other limits than the caller's.</summary>
    public static async Task<T> PassAsync<T>(
        string node, Func<CallOptions, AsyncUnaryCall<T>> call, CallOptions options)
    {
        try
        {
            return await call(options);
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.Unavailable or StatusCode.Internal)
        {
            throw new RpcException(new Status(
                StatusCode.Unavailable, $"the core of {node} does not answer: {e.Status.Detail}"));
        }
    }
}
