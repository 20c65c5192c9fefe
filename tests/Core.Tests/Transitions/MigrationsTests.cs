using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.Transitions;

public sealed class MigrationsTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Destination_WhileTheCallToTheSourceIsUnderWay_IsProbedOnceTheSourceIsFenced(bool isFenced)
    {
        var snapshot = Snapshots.Online("a", "b");
        snapshot.Members["a"].State = isFenced ? MemberState.Offline : MemberState.Online;
        var expecting = new ResourceRecord { State = RecordedState.Stopped, ExpectedFrom = "a" };

        Assert.Equal(
            isFenced,
            Migrations.LeaveOpen(snapshot, new("b", "vm"), expecting, [new(ActionKind.MigrateTo, "a", "vm")]));
    }
}
