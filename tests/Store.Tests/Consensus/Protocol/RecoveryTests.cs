using Microkernel.Consensus;
using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Consensus.Tests.Protocol;

public sealed class RecoveryTests
{
    private readonly NodeGroup _group = new(2, new RaftNodeOptions { Id = 0, WasOff = true });

    public RecoveryTests()
    {
        Tick(1);
        Tick(1, 2);
        Assert.Equal(RaftRole.Leader, _group[1].Role);
    }

    [Fact]
    public void SoleVoter_WasOff_LeadsOnlyWhenTheOtherHasAnswered()
    {
        GoOnAlone(1, FenceProofKind.VerifiedOff);
        Restart(1);
        Tick(1);
        Assert.True(_group[1].IsWaitingForOthers);

        _group.Join(2);
        Tick(1);

        Assert.Equal(RaftRole.Leader, _group[1].Role);
    }

    [Fact]
    public void Member_CommittedNothingAlone_FollowsTheRecoveredOneWithItsLog()
    {
        GoOnAlone(2, FenceProofKind.OperatorConfirmed);
        Restart(1);

        _group.Join(1);
        Tick(1, 2);

        Assert.Equal((2UL, _group[2].Log.Last), (_group[1].LeaderId, _group[1].Log.Last));
    }

    [Fact]
    public void Member_CommittedAlone_IsSupersededAndNeverLeadsOnTheWayBack()
    {
        GoOnAlone(1, FenceProofKind.VerifiedOff);
        _group[1].ProposeConfiguration(
            new MembershipChange().AddLearner(new RaftPeer(2, "moved", [])).Transition, null);
        Restart(1);
        GoOnAlone(2, FenceProofKind.OperatorConfirmed);
        _group.Join(1);
        _group.Join(2);

        var restart = Assert.Throws<SupersededException>(() => Tick(2)).Restart;

        var first = RestoredState.Bootstrap(new Configuration { Voters = { 1 } }).Entries;
        restart.Commit = 1;
        var again = new RaftNode(
            new RaftNodeOptions { Id = 1 }, new RestoredState(restart, null, first), new Random(1));
        again.TakeReady();
        Assert.Equal([2UL], again.Membership.Configuration.Voters);
    }

    [Fact]
    public void Both_RecoveredAndOffSince_NeitherLeads()
    {
        GoOnAlone(1, FenceProofKind.OperatorConfirmed);
        GoOnAlone(2, FenceProofKind.OperatorConfirmed);
        Restart(1);
        Restart(2);

        _group.Join(1);
        _group.Join(2);
        Tick(1, 2);

        Assert.True(_group[1].IsWaitingForOthers && _group[2].IsWaitingForOthers);
    }

    [Fact]
    public void Both_RecoveredOnAWrongConfirmation_ExactlyOneYields()
    {
        GoOnAlone(1, FenceProofKind.OperatorConfirmed);
        GoOnAlone(2, FenceProofKind.OperatorConfirmed);

        Assert.Single([Hears(1, 2), Hears(2, 1)], failure => failure is SupersededException);
    }

    [Fact]
    public void TakeOver_WhileTheOthersVoteIsTakenButNotCommitted_IsAllowed()
    {
        _group[1].ProposeConfiguration(new MembershipChange().AddLearner(new RaftPeer(2, "", [])).Transition, null);
        _group.Drop();

        GoOnAlone(1, FenceProofKind.VerifiedOff);

        Assert.Equal([2UL], _group[1].Membership.Configuration.Learners);
    }

    [Fact]
    public void MemberThatNeverVotes_IsNeitherPromotedNorRecovered()
    {
        var second = new RaftPeer(2, "", []);
        _group[1].ProposeConfiguration(
            new MembershipChange().AddLearner(second with { NeverVotes = true }).Transition, null);
        Tick(1, 2);

        Assert.Throws<InvalidMembershipChangeException>(
            () => _group[1].ProposeConfiguration(new MembershipChange().AddVoter(second).Transition, null));
        Assert.Throws<InvalidMembershipChangeException>(() => GoOnAlone(2, FenceProofKind.OperatorConfirmed));
    }

    [Fact]
    public void SoleVoter_WasOff_DoesNotWaitForAMemberThatNeverVotes()
    {
        GoOnAlone(1, FenceProofKind.VerifiedOff);
        _group[1].ProposeConfiguration(
            new MembershipChange().Remove(2).AddLearner(new RaftPeer(102, "", []) { NeverVotes = true }).Transition,
            null);
        _group.CutOff(102);
        Tick(1);

        Restart(1);
        Tick(1);

        Assert.Equal(RaftRole.Leader, _group[1].Role);
    }

    private Exception? Hears(ulong to, ulong from)
    {
        _group[from].Tick();
        return Record.Exception(() => _group[to].Step(_group.Take(from)[0]));
    }

    private void GoOnAlone(ulong id, FenceProofKind proof)
    {
        _group.CutOff(3 - id);
        _group[id].TakeOver(
            new Takeover { SurvivorId = id, FencedId = 3 - id, Proof = new FenceProof { Kind = proof } });
        _group.Drop();
        Assert.True(_group[id] is { Role: RaftRole.Leader, HasQuorum: true });
    }

    private void Restart(ulong id)
    {
        _group.Drop();
        _group.Restart(id);
    }

    private void Tick(params ulong[] ids)
    {
        for (var tick = 0; tick < 50; tick++)
        {
            Array.ForEach(ids, id => _group[id].Tick());
            _group.Deliver();
        }
    }
}
