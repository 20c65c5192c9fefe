using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Distinguishes heartbeats that were in flight when a node was fenced from new signs of life. It uses the time at
/// which this leader saw the proof: the time in the proof is by the clock of the leader of then, which may be wrong by
/// hours.
/// </summary>
internal sealed class StaleHeartbeatFilter(PeerTable peers, TimeProvider time)
{
    private static readonly TimeSpan InFlightMax = TimeSpan.FromSeconds(1);
    private readonly Dictionary<string, (FenceProof Proof, long Seen)> _proofs = [];

    /// <summary>Takes in the proofs that are new.</summary>
    public void Observe(ClusterSnapshot snapshot)
    {
        foreach (var (node, member) in snapshot.Members)
        {
            if (member.Proof is null)
            {
                _proofs.Remove(node);
            }
            else if (!_proofs.TryGetValue(node, out var known) || !known.Proof.Equals(member.Proof))
            {
                _proofs[node] = (member.Proof, time.GetTimestamp());
            }
        }
    }

    /// <summary>Whether what was last heard of a node may be from before it was proven off.</summary>
    public bool Include(string node) =>
        _proofs.TryGetValue(node, out var proof) &&
        (peers.Find(node)?.HeardAt is not { } heard || time.GetElapsedTime(proof.Seen, heard) <= InFlightMax);
}
