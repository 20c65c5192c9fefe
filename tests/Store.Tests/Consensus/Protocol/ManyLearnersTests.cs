using Google.Protobuf;
using Microkernel.Consensus;
using Microkernel.Consensus.Hosting;
using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Consensus.Tests.Protocol;

/// <summary>Member 1 leads three voters and 24 learners.</summary>
public sealed class ManyLearnersTests
{
    private static readonly ulong[] Learners = [.. Enumerable.Range(4, 24).Select(id => (ulong)id)];

    private readonly NodeGroup _group =
        new(27, new RaftNodeOptions { Id = 0, ElectionTicks = 8, ElectionTicksMax = 32, LearnerPauseTicks = 9 });

    public ManyLearnersTests()
    {
        _group.Deliver();
        for (var tick = 0; tick < 16 && _group[1].Role != RaftRole.Leader; tick++)
        {
            Tick();
        }

        var changes = Learners.Select(id => new MemberChange { Learner = new Member { Id = id } });
        Assert.True(_group[1].ProposeConfiguration(new MembershipTransition { Changes = { changes } }, null));
        _group.Deliver();
        Tick();
        Commit(1);
        Commit(2);
    }

    [Fact]
    public void Entry_Committed_ReachesEightLearnersATick() => Assert.Equal([8, 16, 24], [Tick(), Tick(), Tick()]);

    [Fact]
    public void Learner_ThatReads_DoesNotWaitForItsTurn() => Assert.All(Learners, id =>
    {
        _group[id].ReadIndex(1);
        _group.Deliver();
        Assert.Equal(_group[1].Log.Committed, _group[id].Log.Committed);
    });

    [Fact]
    public void Voter_MaySleepThroughOneTick_OnlyAfterItHeardTheLeader()
    {
        Tick();
        Assert.Equal((0, 1), (_group[1].QuietTicks, _group[2].QuietTicks));

        _group[2].Tick();

        Assert.Equal((0, false, true), (_group[2].QuietTicks, _group[2].HasReady, _group[2].HasQuorum));
    }

    [Theory]
    [InlineData(1, 2, nameof(LinkNeed.Always))]
    [InlineData(1, 9, nameof(LinkNeed.OnDemand))]
    [InlineData(9, 2, nameof(LinkNeed.Standby))]
    [InlineData(9, 8, nameof(LinkNeed.None))]
    public void Link_IsKeptByWhoVotes(ulong self, ulong peer, string need) =>
        Assert.Equal(need, $"{LinkPolicy.Of(_group[1].Membership, self, peer, place: 0, peers: 26)}");

    private void Commit(ulong sequence)
    {
        var id = new ProposalId { MemberId = 1, Incarnation = 1, Sequence = sequence };
        _group[1].Propose([new Entry { Command = ByteString.CopyFromUtf8("x"), Proposal = id }], sequence);
        _group.Deliver();
    }

    /// <summary>Lets a tick of the leader pass; returns how many learners have all its entries.</summary>
    private int Tick()
    {
        _group[1].Tick();
        _group.Deliver();
        return Learners.Count(id => _group[id].Log.LastIndex == _group[1].Log.LastIndex);
    }
}
