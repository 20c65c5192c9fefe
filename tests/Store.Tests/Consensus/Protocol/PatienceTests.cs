using Microkernel.Consensus.Protocol;

namespace Consensus.Tests.Protocol;

/// <summary>Timeouts follow what members see of each other, between the configured bounds.</summary>
public sealed class PatienceTests
{
    private const int Configured = 8;
    private const int Longest = 32;
    private static readonly ulong[] Members = [1, 2, 3];
    private readonly NodeGroup _group = new(3, new RaftNodeOptions
    {
        Id = 0,
        ElectionTicks = Configured,
        ElectionTicksMax = Longest,
    });

    [Fact]
    public void Timeout_LeaderHeardEvenly_StaysAsConfigured()
    {
        Lead();

        Each(100, silentTicks: 1);

        Assert.All(Members, id => Assert.Equal(Configured, _group[id].ElectionTicks));
    }

    [Fact]
    public void Timeout_LeaderHeardUnevenly_GrowsAheadOfTheSilences()
    {
        Lead();
        for (var silentTicks = 2; silentTicks < 24; silentTicks = (silentTicks * 3 / 2) + 1)
        {
            Each(3, silentTicks);

            Assert.All(Members, id => Assert.InRange(_group[id].ElectionTicks, silentTicks, Longest));
            Assert.Equal(RaftRole.Leader, _group[1].Role);
        }
    }

    [Fact]
    public void Timeout_CalmAgainForLong_IsAsConfigured()
    {
        Lead();
        Each(3, silentTicks: 6);
        Assert.True(_group[2].ElectionTicks > Configured, $"{_group[2].ElectionTicks}");

        Each(2 * 100 * Configured, silentTicks: 1);

        Assert.Equal(Configured, _group[2].ElectionTicks);
        Assert.Equal(Configured, _group[1].ElectionTicks);
    }

    [Fact]
    public void Timeout_OneFollowerGoneAndBack_StaysAsConfiguredForTheLeader()
    {
        Lead();
        _group.CutOff(3);
        Each(30, silentTicks: 1);

        _group.Join(3);
        Each(10, silentTicks: 1);

        Assert.Equal(Configured, _group[1].ElectionTicks);
    }

    [Fact]
    public void Leader_DiskSlowForLessThanTheUpperBound_StaysLeader()
    {
        Lead();
        _group.HoldWrites(1);
        _group[1].Propose([new Microkernel.Raft.V1.Entry { Proposal = new() { MemberId = 1, Sequence = 1 } }], 1);

        Each(20, silentTicks: 1);

        Assert.False(_group[1].IsWriteStalled);
        Assert.Equal(RaftRole.Leader, _group[1].Role);
        _group.FinishWrites(1);
    }

    [Theory]
    [InlineData(Configured - 2, RaftRole.Leader)]
    [InlineData(2, RaftRole.Follower)]
    public void Leader_MissedByTheRings_IsReplacedAtOnceOnlyIfRaftMissesItToo(int silentTicks, RaftRole role)
    {
        Lead();
        Each(1, silentTicks: 1);
        _group.CutOff(1);
        Each(1, silentTicks);

        _group[2].ReportSilent(1);
        _group[3].ReportSilent(1);
        Each(1, silentTicks: 1);

        Assert.Equal(role, _group[2].Role);
    }

    private void Lead()
    {
        // Who votes stands in the first entry.
        _group.Deliver();
        while (_group[1].Role == RaftRole.Follower)
        {
            _group[1].Tick();
        }

        _group.Deliver();
        Assert.Equal(RaftRole.Leader, _group[1].Role);
    }

    /// <summary>Lets time pass with members hearing each other only every so many ticks.</summary>
    private void Each(int times, int silentTicks)
    {
        for (var i = 0; i < times; i++)
        {
            for (var tick = 0; tick < silentTicks; tick++)
            {
                _group[1].Tick();
                _group[2].Tick();
                _group[3].Tick();
            }

            _group.Deliver();
        }
    }
}
