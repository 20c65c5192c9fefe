using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Heartbeat;

/// <summary>Asks other cores for what this node's own heartbeats do not tell.</summary>
internal sealed class PeerInquiry(INodeClients nodes, NodeIdentity self, TimeProvider time)
{
    /// <summary>Cores that are asked at the same time.</summary>
    private const int AtOnce = 8;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Asks a core whether it hears a peer, or only for an answer; null when it gives none.</summary>
    public async Task<CheckResponse?> AskAsync(string node, string peer, CancellationToken ct)
    {
        try
        {
            return await nodes.For(node).CheckAsync(
                new CheckRequest { Peer = peer }, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException or KeyNotFoundException
            or ObjectDisposedException)
        {
            return null;
        }
    }

    /// <summary>Whether the leader or an observer hears a node that this one may not listen to.</summary>
    public async Task<bool> IsHeardElsewhereAsync(ClusterSnapshot snapshot, string node, CancellationToken ct) =>
        ClusterSize.HasPartialMesh(snapshot) && (await Task.WhenAll(
            HeartbeatTopology.ObserversOf(snapshot, node).Append(snapshot.Leader?.Node ?? node)
                .Except([self.Node, node]).Select(other => AskAsync(other, node, ct))))
        .Any(answer => answer is { HearsPeer: true });

    /// <summary>Whether the core of any of some nodes answers.</summary>
    public async Task<bool> DoesAnyAnswerAsync(IEnumerable<string> others, CancellationToken ct)
    {
        foreach (var some in others.Chunk(AtOnce))
        {
            if ((await Task.WhenAll(some.Select(other => AskAsync(other, "", ct)))).Any(answer => answer is not null))
            {
                return true;
            }
        }

        return false;
    }
}
