using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill.Tests;

public sealed class QuarantineTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly Object _node = new() { Metadata = new ObjectMeta { Name = "a" }, Node = new NodeSpec() };

    [Theory]
    [InlineData(true, 59, 30, 1)]
    [InlineData(false, 61, 30, 1)]
    [InlineData(false, 30, 1)]
    public void Change_FencingsMinutesAgo_ThreeWithinAnHourMeanStandby(bool standby, params int[] minutes) =>
        Assert.Equal(standby, Change(_node, minutes)?.Node.Standby ?? false);

    [Fact]
    public void Change_FailedAttemptsAndOtherNodes_DoNotCount() => Assert.Null(Quarantine.Change(
        _node, [Fencing(3), Fencing(2), new FencingRecord(Fencing(1))
        {
            VerifiedOff = false,
        }, new FencingRecord(Fencing(1)) { Node = "b" }], 3, Now));

    [Fact]
    public void Change_AfterARelease_TakesThreeNewFencings()
    {
        var held = Change(_node, 30, 20, 10)!;
        Assert.Null(Change(held, 30, 20, 10));

        held.Node.Standby = false;
        var released = Change(held, 30, 20, 10)!;

        Assert.False(released.Node.Standby);
        Assert.Null(Change(released, 30, 20, 10, 3, 2));
        Assert.True(Change(released, 30, 20, 10, 3, 2, 1)?.Node.Standby);
    }

    [Fact]
    public void Change_RequestedFencings_DoNotCount() => Assert.Null(
        Quarantine.Change(_node, [Fencing(3), Fencing(2), new(Fencing(1)) { Requested = true }], 3, Now));

    [Fact]
    public void Change_OfTheLastHost_EndsItsQuarantine() =>
        Assert.False(Quarantine.Change(Change(_node, 30, 20, 10)!, [], 3, Now, isLastHost: true)?.Node.Standby);

    [Theory]
    [InlineData(NodeState.Online, NodeState.Offline, true)]
    [InlineData(NodeState.Joining, NodeState.Offline, true)]
    [InlineData(NodeState.Offline, NodeState.Offline, false)]
    [InlineData(NodeState.Online, NodeState.Joining, false)]
    public void IsLastHost_WhenItAloneRuns_EvenWhileItProbes(NodeState own, NodeState other, bool isLast) =>
        Assert.Equal(isLast, Quarantine.IsLastHost("a", new GetStatusResponse
        {
            Nodes = { new NodeStatus { Name = "a", State = own }, new NodeStatus { Name = "b", State = other } },
        }));

    private static Object? Change(Object node, params int[] minutes) =>
        Quarantine.Change(node, minutes.Select(Fencing), 3, Now);

    private static FencingRecord Fencing(int minutesAgo) =>
        new() { Node = "a", VerifiedOff = true, Began = Now.AddMinutes(-minutesAgo).ToTimestamp() };
}
