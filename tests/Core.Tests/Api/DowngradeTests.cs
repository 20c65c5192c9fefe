using Microkernel.Api.Operations;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;

namespace Microkernel.Core.Tests.Api;

public sealed class DowngradeTests
{
    [Theory]
    [InlineData("0.2.0", "check:url", true)]
    [InlineData("0.3.0", "check:url", false)]
    [InlineData("0.2.0", "ocf:heartbeat:Dummy", false)]
    public void Version_ThatCannotStopADeclaredCheck_IsRefused(string version, string agent, bool isRefused)
    {
        var cluster = Snapshots.Online("a").Declare("health", one => one.Resource = HostCheck.Monitored(agent, 2, 20));

        Assert.Equal(isRefused, Downgrade.Obstacle(cluster, version) is not null);
    }
}
