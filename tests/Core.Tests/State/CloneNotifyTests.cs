using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.State;

public sealed class CloneNotifyTests
{
    [Theory]
    [InlineData("drbd:resource", true)]
    [InlineData("ocf:pacemaker:Stateful", false)]
    public void PromotableClone_ThatDoesNotAskForNotifications_GetsThemForDrbdOnly(string agent, bool isNotified)
    {
        var resource = new ResourceSpec { Agent = agent, Clone_ = new() { Promotable = new() } };

        Assert.Equal(isNotified, new ObjectIndex(ClusterSnapshot.Empty.Objects, []).CloneOf("disk", resource)!.Notify);
        Assert.False(resource.Clone_.Notify);
    }
}
