using Microkernel.Core.Restoring;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Hosting;

public sealed class OldCoreTests
{
    [Theory]
    [InlineData(NodeState.Online, true)]
    [InlineData(NodeState.Joining, true)]
    [InlineData(NodeState.Offline, false)]
    public void Restore_BesideAHostWithAnArmedWatchdog_WaitsIfThatHostRuns(NodeState state, bool waits)
    {
        var status = new GetStatusResponse { Nodes = { new NodeStatus { Name = "b", State = state } } };
        var report = Tables.Reports.Put("b", new NodeReport { Watchdog = new() }).RequestPut;
        var snapshot = ClusterSnapshot.Empty.With(report.Key.ToStringUtf8(), report.Value, 1);

        Assert.Equal(waits, OldCore.HasArmedWatchdog(status, snapshot));
    }
}
