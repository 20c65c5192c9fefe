using Etcdserverpb;
using Microkernel.Driver.V1;

namespace Microkernel.Kernel.State;

/// <summary>One leader's authority for one term: numbers its actions, and guards its writes.</summary>
internal sealed class LeaderToken(ulong term, long leaderRevision)
{
    /// <summary>More actions than an earlier token of the same term can still issue.</summary>
    private const ulong Gap = 1_000_000_000;

    private ulong _step;

    /// <summary>
    /// The authority of one of two nodes that has lost the other, and with it the quorum: to fence it, and nothing
    /// else. Ranks above all actions of the term that ended and below those of the next.
    /// </summary>
    /// <remarks>
    /// A driver answers a number that it has seen with the old result. The term does not rise without a quorum, so a
    /// core must keep one token for all its attempts, and the next core on the node starts above it.
    /// </remarks>
    public static LeaderToken Alone(ulong term, ulong coreEpoch) =>
        new(term, 0) { _step = (1UL << 62) + (coreEpoch * Gap) };

    /// <summary>The same authority, entered in the store again; its actions continue above those of before.</summary>
    public LeaderToken Renewed(long revision) => new(term, revision) { _step = _step + Gap };

    public ulong Term => term;

    /// <summary>Revision at which this leader was recorded.</summary>
    public long Revision => leaderRevision;

    /// <summary>Holds only while no other leader has been recorded.</summary>
    public Compare Comparison { get; } = Tables.Leader.AtRevision(leaderRevision);

    /// <summary>The token of the next action.</summary>
    public FencingToken Next()
    {
        _step++;
        return new FencingToken { Term = term, Step = _step };
    }
}
