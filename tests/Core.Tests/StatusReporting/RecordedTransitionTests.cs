using Microkernel.Api.StatusReporting;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>A node that does not lead does not call the cluster at rest while another one acts.</summary>
public class RecordedTransitionTests
{
    private static readonly ClusterSnapshot AtRest = Snapshots.Online("a", "b").Resources("web", "db")
        .Run("a", "web", "db");

    [Fact]
    public void Cluster_AtRest_HasNone() => Assert.Null(RecordedTransition.Of(AtRest));

    [Fact]
    public void Stop_ThatHasBegun_IsUnderWay() =>
        Assert.Equal(["stop db on a"], RecordedTransition.Of(AtRest.Record("a", "db", Stopping()))!.Running);

    [Fact]
    public void Stop_OfANodeThatIsLost_IsNotClaimedToBeUnderWay() =>
        Assert.Null(RecordedTransition.Of(AtRest.Record("a", "db", Stopping()).Member("a", MemberState.Unclean)));

    private static ResourceRecord Stopping() =>
        new() { State = RecordedState.Started, Unfinished = new UnfinishedOrder { Order = PendingOrder.Stop } };
}
