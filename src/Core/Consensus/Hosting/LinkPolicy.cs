using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus.Hosting;

/// <summary>Decides which links a member keeps. Each costs a handshake and a thread on both ends. Pure.</summary>
internal static class LinkPolicy
{
    /// <summary>So many handshakes at once do no harm.</summary>
    private const int FewPeers = 7;

    /// <param name="membership">Who votes; empty on a member that joins.</param>
    /// <param name="self">This member.</param>
    /// <param name="peer">The other.</param>
    /// <param name="place">Its place among the peers, from 0.</param>
    /// <param name="peers">How many there are.</param>
    public static LinkNeed Of(Membership membership, ulong self, ulong peer, int place, int peers)
    {
        // One that joins may have to say that it is there, or hear that it is refused.
        if (membership.Configuration.Members.Count == 0)
        {
            return place < FewPeers ? LinkNeed.Always : LinkNeed.Standby;
        }

        var isOneOfFew = membership.IsVoter(self) || peers <= FewPeers;
        return membership.IsVoter(peer)
            ? isOneOfFew ? LinkNeed.Always : LinkNeed.Standby
            : isOneOfFew ? LinkNeed.OnDemand : LinkNeed.None;
    }
}
