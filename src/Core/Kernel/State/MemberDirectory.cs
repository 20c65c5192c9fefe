using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;

namespace Microkernel.Kernel.State;

/// <summary>
/// Who belongs to the cluster, as Raft's log says: hosts may join and leave while it runs. Addresses that this node's
/// configuration gives go before those in the log.
/// </summary>
internal sealed class MemberDirectory(IMemberLog log, KernelOptions options)
{
    private Known? _known;

    /// <summary>
    /// Members that vote or will, by number; before this node has any log, those of its configuration.
    /// </summary>
    public IReadOnlyList<ClusterMember> All
    {
        get
        {
            var peers = log.Members;
            if (peers.Count == 0)
            {
                return options.InitialCluster;
            }

            var known = _known;
            if (known is null || !ReferenceEquals(known.Peers, peers))
            {
                known = new Known(peers, [.. peers.Where(IsOurs).OrderBy(peer => peer.Id).Select(Describe)]);
                _known = known;
            }

            return known.Members;
        }
    }

    /// <summary>Finds a member by its name; null when there is none.</summary>
    public ClusterMember? Find(string name) => All.FirstOrDefault(member => member.Name == name);

    /// <summary>Finds a member by its number; null when there is none.</summary>
    public ClusterMember? Find(ulong id) => All.FirstOrDefault(member => member.Id == id);

    /// <summary>Returns a member by its name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public ClusterMember Get(string name) =>
        Find(name) ?? throw new KeyNotFoundException($"{name} is not a member of this cluster");

    /// <summary>etcd's clients can add members that have neither name nor core.</summary>
    private static bool IsOurs(RaftPeer peer) => peer.Name.Length > 0 && peer.Id <= uint.MaxValue;

    private ClusterMember Describe(RaftPeer peer)
    {
        var member = new ClusterMember(peer.Name, (uint)peer.Id, peer.Addresses, peer.IsWitness);
        var configured = options.InitialCluster.FirstOrDefault(member.IsSameNode) ?? member;
        return member with { Addresses = configured.Addresses, NeverVotes = peer.NeverVotes };
    }

    /// <summary>One object, so that any thread reads both lists of the same moment.</summary>
    private sealed record Known(IReadOnlyList<RaftPeer> Peers, IReadOnlyList<ClusterMember> Members);
}
