using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.EtcdGateway;

/// <summary>Follows the status for hosts whose power a fence device has verified to be off. Thread-safe.</summary>
internal sealed class OffHosts
{
    private readonly ConcurrentDictionary<string, (string Epoch, long Revision)> _off = [];

    /// <summary>Whether the core of that epoch has lost its power, after it wrote a record at that revision.</summary>
    public bool HasEnded(string node, string epoch, long revision) =>
        _off.TryGetValue(node, out var proof) && proof.Epoch == epoch && revision <= proof.Revision;

    public void Take(WatchStatusResponse change)
    {
        foreach (var node in change.Nodes)
        {
            if (node.PowerVerifiedOff)
            {
                _off[node.Name] = ($"{node.CoreEpoch}", change.Status.Revision);
            }
            else
            {
                _off.TryRemove(node.Name, out _);
            }
        }
    }

    /// <summary>Returns when the core has ended, or the status is no longer needed.</summary>
    public async Task FollowAsync(ChannelBase core, Func<bool> isNeeded, CancellationToken ct)
    {
        try
        {
            using var call = new ClusterService.ClusterServiceClient(core).WatchStatus(new(), cancellationToken: ct);
            while (isNeeded() && await call.ResponseStream.MoveNext(ct))
            {
                Take(call.ResponseStream.Current);
            }
        }
        catch (RpcException)
        {
            // Until the next call, leases last for their whole time.
        }

        _off.Clear();
    }
}
