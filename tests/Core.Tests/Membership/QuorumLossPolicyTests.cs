using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Membership;

public sealed class QuorumLossPolicyTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private readonly ClusterSnapshot _snapshot = Snapshots.Online("a", "b");

    [Fact]
    public void PatienceOf_PowerIsCutByFencing_OutlastsAnElectionByFar() =>
        Assert.Equal(Minute, QuorumLossPolicy.TimeoutOf(WithDevice(unfence: false), "a"));

    [Fact]
    public void PatienceOf_OnlyStorageIsCutByFencing_EndsASecondAfterTheTolerance() =>
        Assert.Equal(TimeSpan.FromMilliseconds(7450), QuorumLossPolicy.TimeoutOf(WithDevice(unfence: true), "a"));

    [Fact]
    public void PatienceOf_Declared_IsWhatWasDeclared() =>
        Assert.Equal(
            TimeSpan.FromSeconds(20), QuorumLossPolicy.TimeoutOf(Declared(WithDevice(unfence: true), 20), "a"));

    [Theory]
    [InlineData(60, 5)]
    [InlineData(2, 2)]
    public void PatienceOf_ArmedWatchdog_EndsBeforeItResetsTheHost(int declaredSeconds, int expectedSeconds)
    {
        var watchdog = new WatchdogReport { Grant = Duration.FromTimeSpan(TimeSpan.FromSeconds(10)) };
        var snapshot = Declared(_snapshot, declaredSeconds) with
        {
            Reports = _snapshot.Reports.SetItem("a", new NodeReport { Watchdog = watchdog }),
        };

        Assert.Equal(TimeSpan.FromSeconds(expectedSeconds), QuorumLossPolicy.TimeoutOf(snapshot, "a"));
        Assert.Equal(TimeSpan.FromSeconds(declaredSeconds), QuorumLossPolicy.TimeoutOf(snapshot, "b"));
    }

    private static ClusterSnapshot Declared(ClusterSnapshot snapshot, int seconds) => snapshot.Declare(
        Defaults.ClusterName,
        cluster => cluster.Cluster = new ClusterSpec
        {
            QuorumLossTimeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)),
        });

    private ClusterSnapshot WithDevice(bool unfence) => _snapshot
        .Declare("device", found => found.FenceDevice = new FenceDeviceSpec { Agent = "fence_x", Unfence = unfence })
        .Declare("a-1", found => found.FencingLevel = new FencingLevelSpec
        {
            Node = "a",
            Devices = { new FencingStep { Device = "device" } },
        });
}
