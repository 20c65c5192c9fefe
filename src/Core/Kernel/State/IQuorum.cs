using Microkernel.V1;

namespace Microkernel.Kernel.State;

/// <summary>The quorum and leader as this node knows them.</summary>
internal interface IQuorum
{
    /// <summary>Any of the facts below changed.</summary>
    event Action? Changed;

    /// <summary>Whether this node is in touch with a quorum now.</summary>
    bool HasQuorum { get; }

    /// <summary>Whether this node leads.</summary>
    bool IsLeader { get; }

    /// <summary>Term of the leader, or the highest seen.</summary>
    ulong Term { get; }

    /// <summary>Name of the leader; empty when there is none.</summary>
    string Leader { get; }

    /// <summary>How long ago a node's core last answered this leader; null when it never has.</summary>
    TimeSpan? SinceAnswer(string node);

    bool AnsweredWithin(string node, TimeSpan time) => SinceAnswer(node) < time;

    /// <summary>Whether <see cref="SinceAnswer"/> is known of every core that runs.</summary>
    bool HearsCores => true;

    bool LeadsIn(ulong term) => IsLeader && Term == term;

    /// <summary>Says that no heartbeat ring hears a node. If it leads, the next leader is elected sooner.</summary>
    void ReportSilent(string node)
    {
    }

    /// <summary>Has another node lead instead of this one.</summary>
    Task HandOverAsync(string node, CancellationToken ct);

    /// <summary>
    /// Whether a witness that is made leader hands over again at once, even to the node that it came from.
    /// </summary>
    bool WitnessesHandBack => false;

    /// <summary>Whether consensus treats a node as a witness, whatever role its Node object has by now.</summary>
    bool JoinedAsWitness(string node) => false;

    /// <summary>How many vote.</summary>
    int Voters { get; }

    /// <summary>Whether a node votes; none does where an external store decides.</summary>
    bool Votes(string node) => false;

    /// <summary>Whether a node can lead, now or once it has been given a vote.</summary>
    bool CanLead(string node) => true;

    /// <summary>
    /// Whether the others could decide nothing if a node were switched off: it is one of two that vote.
    /// </summary>
    bool IsNeeded(string node) => false;

    /// <summary>The pair that this node is one of; null where it is none.</summary>
    NodePair? Pair => null;

    /// <summary>Rises with all that this node takes from a leader or commits.</summary>
    ulong Exchanges => 0;

    /// <summary>Whether this node's disk does not answer, so that it takes no change of the store.</summary>
    bool IsStalled => false;

    /// <summary>What keeps the group from deciding, where it says so; null when nothing does.</summary>
    Problem? Problem => null;
}
