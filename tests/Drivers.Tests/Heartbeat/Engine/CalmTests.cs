using Microkernel.Drivers.Heartbeat.Engine;
using Microkernel.Drivers.Heartbeat.Tests.Simulated;

namespace Microkernel.Drivers.Heartbeat.Tests.Engine;

/// <summary>While all is well an engine reads beats only when it wakes to send its own.</summary>
public sealed class CalmTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    [InlineData(99)]
    public void Peer_KilledWhileItsBeatsLieUnread_IsSilentAsLongAfterTheLastArrived(int travelMs)
    {
        using var cluster = new SimulatedCluster();
        var (travel, lastSent) = (TimeSpan.FromMilliseconds(travelMs), TimeSpan.Zero);
        cluster.Fabric.Travel = datagram =>
        {
            lastSent = datagram.From.Address.GetAddressBytes()[3] == 2 ? cluster.Time.Now : lastSent;
            return travel;
        };
        cluster.RunFor(TimeSpan.FromSeconds(130));
        Assert.True(cluster[1].IsCalm);
        Assert.Equal(2 * travel, cluster[1].Peers["n2"].Links[0].RoundTrip);

        cluster.Kill(2);

        Assert.True(cluster.RunUntil(() => cluster[1].Standing("n2") == PeerLiveness.Silent, TimeSpan.FromSeconds(1)));
        Assert.Equal(lastSent + travel + (0.7 * SimulatedCluster.Timeout), cluster.Time.Now);
        Assert.False(cluster[1].IsCalm);
    }

    [Fact]
    public void Engine_WithMorePeersThanItsSocketSurelyHolds_ReadsEachBeatAtOnce()
    {
        using var cluster = new SimulatedCluster(nodes: 18, rings: 1);

        cluster.RunFor(TimeSpan.FromSeconds(3));

        Assert.False(cluster[1].IsCalm);
    }
}
