using Google.Protobuf.Collections;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>An immutable view of a <see cref="Configuration"/>: who votes, and what a majority is.</summary>
internal sealed class Membership
{
    public static readonly Membership Empty = new(new Configuration());

    private readonly HashSet<ulong> _all;
    private readonly Dictionary<ulong, Member> _members;

    public Membership(Configuration configuration)
    {
        Configuration = configuration;
        _all = [.. configuration.Voters, .. configuration.OutgoingVoters, .. configuration.Learners];
        _members = configuration.Members.DistinctBy(member => member.Id).ToDictionary(member => member.Id);
    }

    /// <summary>The configuration; never changed once it is here.</summary>
    public Configuration Configuration { get; }

    public IReadOnlyCollection<ulong> All => _all;

    public bool IsJoint => Configuration.OutgoingVoters.Count > 0;

    public bool Contains(ulong id) => _all.Contains(id);

    public bool IsVoter(ulong id) =>
        Configuration.Voters.Contains(id) || Configuration.OutgoingVoters.Contains(id);

    public bool IsWitness(ulong id) => Find(id)?.Witness ?? false;

    public bool NeverVotes(ulong id) => Find(id)?.NeverVotes ?? false;

    public Member? Find(ulong id) => _members.GetValueOrDefault(id);

    /// <summary>Returns the highest value that a majority (of both sets of voters, if joint) has reached.</summary>
    public ulong AgreedValue(Func<ulong, ulong> valueOf)
    {
        var agreed = NewVotersValue(valueOf);
        return IsJoint ? Math.Min(agreed, MajorityValue(Configuration.OutgoingVoters, valueOf)) : agreed;
    }

    /// <summary>
    /// Returns the highest value that a majority of the new voters has reached, whatever outgoing ones have.
    /// </summary>
    public ulong NewVotersValue(Func<ulong, ulong> valueOf) =>
        Configuration.Voters.Count == 0 ? 0 : MajorityValue(Configuration.Voters, valueOf);

    /// <summary>Tells whether those for whom the predicate holds are a majority (of both sets of voters).</summary>
    public bool IsQuorum(Func<ulong, bool> holds) =>
        HasMajority(Configuration.Voters, holds) && (!IsJoint || HasMajority(Configuration.OutgoingVoters, holds));

    private static bool HasMajority(RepeatedField<ulong> voters, Func<ulong, bool> holds)
    {
        var count = 0;
        for (var i = 0; i < voters.Count; i++)
        {
            count += holds(voters[i]) ? 1 : 0;
        }

        return count > voters.Count / 2;
    }

    private static ulong MajorityValue(RepeatedField<ulong> voters, Func<ulong, ulong> valueOf)
    {
        Span<ulong> values = voters.Count <= 16 ? stackalloc ulong[voters.Count] : new ulong[voters.Count];
        for (var i = 0; i < voters.Count; i++)
        {
            values[i] = valueOf(voters[i]);
        }

        values.Sort();
        return values[(voters.Count - 1) / 2];
    }
}
