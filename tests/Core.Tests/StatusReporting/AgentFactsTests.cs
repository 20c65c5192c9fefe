using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.StatusReporting;

public class AgentFactsTests
{
    [Theory]
    [InlineData(true, MemberState.Online, true, false)]
    [InlineData(true, MemberState.Unclean, false, true)]
    [InlineData(true, MemberState.Offline, false, false)]
    [InlineData(false, MemberState.Online, false, true)]
    [InlineData(false, MemberState.Offline, false, true)]
    public void SilentHost_IsCleanOnlyIfAQuorumSaysSo(bool quorate, MemberState recorded, bool online, bool unclean)
    {
        var hosts = AgentFacts.Hosts(Snapshots.Online("a", "b").Member("b", recorded), quorate, node => node == "a");

        Assert.Equal([(true, false), (online, unclean)], hosts.Select(host => (host.Online, host.Unclean)));
    }
}
