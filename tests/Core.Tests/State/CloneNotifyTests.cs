using Microkernel.Kernel.State;
using Microkernel.Model;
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
        var disk = new V1.Object { Metadata = new() { Name = "disk" }, Resource = resource };
        var snapshot = ClusterSnapshot.Empty with
        {
            Objects = ClusterSnapshot.Empty.Objects.Add(ObjectCodec.Key(disk), disk),
        };

        Assert.Equal(isNotified, snapshot.CloneOf("disk")!.Notify);
        Assert.False(resource.Clone_.Notify);
    }
}
