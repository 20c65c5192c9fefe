using Microkernel.EtcdGateway;
using Microkernel.V1;

namespace Microkernel.Drivers.Tests.EtcdGateway;

public sealed class OffHostsTests
{
    [Theory]
    [InlineData(true, "7", 90, true)]
    [InlineData(false, "7", 90, false)]
    [InlineData(true, "8", 90, false)]
    [InlineData(true, "7", 101, false)]
    public void Holder_HasEnded_OnlyIfItsOwnCoreWasLaterVerifiedOff(bool isOff, string epoch, long revision, bool ended)
    {
        var hosts = new OffHosts();
        var node = new NodeStatus { Name = "n1", State = NodeState.Offline, CoreEpoch = 7, PowerVerifiedOff = isOff };

        hosts.Take(new() { Status = new() { Revision = 100 }, Nodes = { node } });

        Assert.Equal(ended, hosts.HasEnded("n1", epoch, revision));
    }
}
