using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public class MonitorPolicyTests
{
    private static readonly ResourceRecord Running = new() { State = RecordedState.Started, Agent = "drbd:resource" };

    [Theory]
    [InlineData(ResourceState.Stopped, true)]
    [InlineData(ResourceState.Failed, true)]
    [InlineData(ResourceState.Promoted, true)]
    [InlineData(ResourceState.Started, false)]
    [InlineData(ResourceState.Unspecified, true)]
    public void IsNews_OfARunningResource_WhenItSaysOtherwise(ResourceState said, bool expected) =>
        Assert.Equal(expected, MonitorPolicy.IsNews(new ResourceChange { State = said }, Running, ["drbd"]));

    [Fact]
    public void IsNews_ThatItMayHaveFailedDuringAReload_Is() => Assert.True(
        MonitorPolicy.IsNews(
            new ResourceChange(), new ResourceRecord(Running) { Pending = PendingOrder.Reload }, ["drbd"]));

    [Fact]
    public void IsNews_OfAnotherDriversResource_Never() =>
        Assert.False(
            MonitorPolicy.IsNews(new ResourceChange { State = ResourceState.Failed }, Running, ["iscsi", "dr"]));

    [Fact]
    public void IsNews_OfWhatIsBeingStoppedOrIsNotKnown_Never()
    {
        var stopping = Running.Clone();
        stopping.Pending = PendingOrder.Stop;
        var change = new ResourceChange { State = ResourceState.Stopped };
        Assert.False(MonitorPolicy.IsNews(change, stopping, ["drbd"]));
        Assert.False(MonitorPolicy.IsNews(change, null, ["drbd"]));
    }
}
