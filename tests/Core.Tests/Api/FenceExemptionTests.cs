using Microkernel.Api.Operations;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Api;

public sealed class FenceExemptionTests
{
    [Theory]
    [InlineData(MemberState.Online, RecordedState.Stopped, PendingOrder.Unspecified, true)]
    [InlineData(MemberState.Offline, RecordedState.Stopped, PendingOrder.Unspecified, true)]
    [InlineData(MemberState.Offline, null, PendingOrder.Unspecified, true)]
    [InlineData(MemberState.Online, RecordedState.Started, PendingOrder.Stop, null)]
    [InlineData(MemberState.Online, RecordedState.Stopped, PendingOrder.Start, false)]
    [InlineData(MemberState.Online, RecordedState.Started, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Online, RecordedState.StopFailed, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Online, RecordedState.Unspecified, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Online, null, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Offline, RecordedState.Started, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Unclean, RecordedState.Stopped, PendingOrder.Unspecified, false)]
    [InlineData(MemberState.Unclean, RecordedState.Started, PendingOrder.Stop, false)]
    public void Node_IsSpared_OnlyWhereTheResourceIsKnownToBeStopped(
        MemberState member, RecordedState? state, PendingOrder pending, bool? spared)
    {
        var snapshot = Snapshots.Online("a", "b").Declare("disk", found => found.Resource = new ResourceSpec())
            .Member("b", member);
        if (state is { } recorded)
        {
            snapshot = snapshot.Record("b", "disk", new ResourceRecord { State = recorded, Pending = pending });
        }

        Assert.Equal(spared, FenceExemption.IsStopped(snapshot, "b", "disk"));
    }

    [Fact]
    public void Resource_ThatIsNotDeclared_SparesNobody() =>
        Assert.False(
            FenceExemption.IsStopped(Snapshots.Online("a", "b").Member("b", MemberState.Offline), "b", "disk"));
}
