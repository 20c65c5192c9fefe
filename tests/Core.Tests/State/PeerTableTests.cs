using Microkernel.Driver.V1;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.State;

public sealed class PeerTableTests
{
    [Fact]
    public void Peer_ReturnsAfterAnHour_ItsCoreIsMissingFromItsFirstBeatOn()
    {
        var time = new ManualTime();
        var peers = new PeerTable(time);
        peers.Update([new PeerChange { Node = "b", State = PeerState.Silent }]);
        Assert.Null(peers.Find("b")!.CoreDetachedSince);

        time.Advance(TimeSpan.FromHours(1));
        peers.Update([new PeerChange { Node = "b", State = PeerState.Heard }]);

        Assert.Equal(time.GetTimestamp(), peers.Find("b")!.CoreDetachedSince);
    }
}
