using Google.Protobuf;
using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Consensus.Tests.Protocol;

/// <summary>Member 1 leads three voters, and member 4 is a learner.</summary>
public sealed class LearnerTests
{
    private const int Election = 8, Pause = 9;
    private static readonly ulong[] Members = [1, 2, 3, 4];
    private readonly NodeGroup _group = new(4, new RaftNodeOptions
    {
        Id = 0,
        ElectionTicks = Election,
        ElectionTicksMax = 4 * Election,
        LearnerPauseTicks = Pause,
    });

    public LearnerTests()
    {
        _group.Deliver();
        for (var tick = 0; tick < 2 * Election && _group[1].Role == RaftRole.Follower; tick++)
        {
            _group[1].Tick();
        }

        _group.Deliver();
        Change(new MemberChange { Learner = new Member { Id = 4 } });
    }

    [Fact]
    public void Learner_AtRest_GetsAHeartbeatAfterEachPauseAndKeepsItsQuorum()
    {
        var heartbeats = Enumerable.Range(0, 10 * Pause).Sum(_ =>
        {
            var sent = Tick();
            Assert.True(_group[4].HasQuorum);
            Assert.Equal([4UL], _group[1].CaughtUpLearners);
            return sent;
        });

        Assert.Equal(10, heartbeats);
        Assert.Equal(Election, _group[4].ElectionTicks);
    }

    [Fact]
    public void Learner_ThatDoesNotTakeThePause_GetsEveryHeartbeat()
    {
        _group.OnTheWay = message => message.HeartbeatResult?.PauseTicks = 0;

        Assert.All(Enumerable.Range(0, 4 * Pause).Select(_ => Tick()).ToList(), count => Assert.Equal(1, count));
    }

    [Fact]
    public void Learner_CutOff_IsMissedAndMissesItsQuorumAfterPauseAndTimeout()
    {
        Tick();
        _group.CutOff(4);

        for (var tick = 0; tick < Pause + Election; tick++)
        {
            Assert.True(_group[4].HasQuorum, $"tick {tick}");
            Array.ForEach(Members, id => _group[id].Tick());
            _group.Deliver();
        }

        Assert.False(_group[4].HasQuorum);
        Assert.Empty(_group[1].CaughtUpLearners);
    }

    [Fact]
    public void Learner_PromotedDuringAPause_GetsEveryHeartbeat()
    {
        Tick();

        Change(new MemberChange { Voter = new Member { Id = 4 } });

        Assert.Equal(5, Enumerable.Range(0, 5).Sum(_ => Tick()));
    }

    [Fact]
    public void Entries_OfOneTick_ReachALearnerWithTheNextUnlessItReads()
    {
        Tick();
        Commit(1);
        Commit(2);
        Assert.True(_group[4].Log.Committed < _group[1].Log.Committed);

        Tick();
        Assert.Equal(_group[1].Log.Committed, _group[4].Log.Committed);

        Commit(3);
        _group[4].ReadIndex(1);
        _group.Deliver();
        Assert.Equal(_group[1].Log.Committed, _group[4].Log.Committed);
    }

    private void Commit(ulong sequence)
    {
        var id = new ProposalId { MemberId = 1, Incarnation = 1, Sequence = sequence };
        _group[1].Propose([new Entry { Command = ByteString.CopyFromUtf8("x"), Proposal = id }], sequence);
        _group.Deliver();
    }

    private void Change(MemberChange change)
    {
        Assert.True(_group[1].ProposeConfiguration(new MembershipTransition { Changes = { change } }, null));
        _group.Deliver();
        Assert.False(_group[1].Membership.IsJoint);
    }

    /// <summary>Lets a tick pass; returns how many heartbeats member 4 has got.</summary>
    private int Tick()
    {
        Array.ForEach(Members, id => _group[id].Tick());
        var heartbeats = 0;
        foreach (var message in _group.Take(1))
        {
            heartbeats += message is { To: 4, HeartbeatRequest: not null } ? 1 : 0;
            _group[message.To].Step(message.Clone());
        }

        _group.Deliver();
        return heartbeats;
    }
}
