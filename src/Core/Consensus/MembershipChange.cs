using Microkernel.Raft.V1;

namespace Microkernel.Consensus;

/// <summary>Changes of members that take effect together.</summary>
public sealed class MembershipChange
{
    private readonly MembershipTransition _transition = new();

    internal MembershipTransition Transition => _transition;

    /// <summary>Adds a voter, or makes a learner a voter, or changes a voter's name and addresses.</summary>
    public MembershipChange AddVoter(RaftPeer peer)
    {
        ArgumentNullException.ThrowIfNull(peer);
        _transition.Changes.Add(new MemberChange { Voter = peer.ToMember() });
        return this;
    }

    /// <summary>Adds a learner, or makes a voter a learner.</summary>
    public MembershipChange AddLearner(RaftPeer peer)
    {
        ArgumentNullException.ThrowIfNull(peer);
        _transition.Changes.Add(new MemberChange { Learner = peer.ToMember() });
        return this;
    }

    /// <summary>Gives a member a vote or takes it. One that was removed meanwhile is not added again.</summary>
    public MembershipChange SetVote(RaftPeer member, bool votes)
    {
        (votes ? AddVoter(member) : AddLearner(member))._transition.Changes[^1].MustExist = true;
        return this;
    }

    /// <summary>Removes a member.</summary>
    public MembershipChange Remove(ulong id)
    {
        _transition.Changes.Add(new MemberChange { Remove = id });
        return this;
    }
}
