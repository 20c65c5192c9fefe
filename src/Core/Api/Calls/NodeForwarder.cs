using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.Calls;

/// <summary>Forwards calls that concern one node to that node's core.</summary>
internal sealed class NodeForwarder(INodeClients nodes, ClusterTracker tracker, NodeIdentity self)
{
    /// <summary>The way to another node's core; null when the call concerns this node.</summary>
    /// <exception cref="RpcException">NOT_FOUND: there is no such node. UNAVAILABLE: it has not joined.</exception>
    public CallInvoker? Other(string node)
    {
        try
        {
            return node.Length == 0 || node == self.Node ? null : nodes.To(node);
        }
        catch (KeyNotFoundException)
        {
            RequestedNames.NodeOf(tracker.Current, node);
            throw CallErrors.Unavailable($"{node} has not joined");
        }
    }

    /// <summary>Makes a call about a node's resources, which ends as soon as the node is offline.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is.</exception>
    public async Task<T> UnlessOfflineAsync<T>(string node, Func<CancellationToken, Task<T>> call, CancellationToken ct)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var gone = tracker.WaitUntilAsync(
            now => now.Members.GetValueOrDefault(node)?.State == Node.V1.MemberState.Offline, over.Token);
        var answer = gone.IsCompleted ? null : call(over.Token);
        var first = answer is null ? gone : await Task.WhenAny(answer, gone);
        over.Cancel();
        ct.ThrowIfCancellationRequested();
        return first == answer ? await answer : throw CallErrors.Precondition($"{node} is offline, and runs nothing");
    }

    /// <summary>Answers a call here, or with what the other node's core answers, well or badly.</summary>
    public async Task<T> OnAsync<T>(string node, Func<CallInvoker, AsyncUnaryCall<T>> there, Func<Task<T>> here)
    {
        if (Other(node) is not { } other)
        {
            return await here();
        }
        try
        {
            return await there(other);
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.Unavailable or StatusCode.Internal)
        {
            throw CallErrors.Unavailable($"the core of {node} does not answer: {e.Reason()}");
        }
    }
}
