using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using FenceProof = Microkernel.Node.V1.FenceProof;

namespace Microkernel.Core.Tests.Membership;

public sealed class StaleHeartbeatFilterTests
{
    private readonly ManualTime _time = new();
    private readonly PeerTable _peers;
    private readonly StaleHeartbeatFilter _staleHeartbeats;

    public StaleHeartbeatFilterTests()
    {
        _peers = new PeerTable(_time);
        _staleHeartbeats = new StaleHeartbeatFilter(_peers, _time);
    }

    [Fact]
    public void Beat_RightAfterTheProof_MayHaveBeenOnItsWay()
    {
        _staleHeartbeats.Observe(FencedAt(_time.Wall));
        _time.Advance(TimeSpan.FromMilliseconds(300));
        Hear();

        Assert.True(_staleHeartbeats.Include("b"));
    }

    /// <summary>A node that came back was not believed for as long as the leader's clock had been ahead.</summary>
    [Theory]
    [InlineData(-5)]
    [InlineData(0)]
    [InlineData(5)]
    public void Beat_AfterTheNodeCameBack_IsASignOfLifeWhateverTheClockOfTheFormerLeader(int hoursAhead)
    {
        _staleHeartbeats.Observe(FencedAt(_time.Wall + TimeSpan.FromHours(hoursAhead)));
        _time.Advance(TimeSpan.FromSeconds(2));
        Hear();

        Assert.False(_staleHeartbeats.Include("b"));
    }

    private void Hear()
    {
        var ring = new RingPeer { Ring = "hb0", Heard = true, Silence = Duration.FromTimeSpan(TimeSpan.Zero) };
        _peers.Update([new PeerChange { Node = "b", State = PeerState.Heard, Rings = { ring } }]);
    }

    private static ClusterSnapshot FencedAt(DateTimeOffset at)
    {
        var proof = new FenceProof { Device = "pdu", Time = at.ToTimestamp() };
        var member = new MemberRecord { State = MemberState.Offline, Proof = proof };
        return ClusterSnapshot.Empty with { Members = ClusterSnapshot.Empty.Members.SetItem("b", member) };
    }
}
