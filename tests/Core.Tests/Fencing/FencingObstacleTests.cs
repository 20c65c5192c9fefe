using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Fencing;

public sealed class FencingObstacleTests
{
    private static readonly ClusterSnapshot Declared = Snapshots.Online("a", "b").Declare(
        """
        { kind: FenceDevice, metadata: { name: bmc }, spec: { agent: fence_bmc } }
        ---
        { kind: FenceDevice, metadata: { name: left }, spec: { agent: fence_left } }
        ---
        { kind: FenceDevice, metadata: { name: right }, spec: { agent: fence_right } }
        ---
        { kind: FencingLevel, metadata: { name: a-1 }, spec: { node: a, level: 1, devices: [{ device: bmc }] } }
        ---
        kind: FencingLevel
        metadata: { name: a-2 }
        spec: { node: a, level: 2, devices: [{ device: left }, { device: right }] }
        """);

    [Theory]
    [InlineData("")]
    [InlineData("", "bmc")]
    [InlineData("", "left", "right")]
    [InlineData("fence device bmc fails its check", "bmc", "right")]
    public void Node_WithDevicesThatFailTheirChecks_HasAnObstacleIfNoLevelIsLeft(string why, params string[] failing)
    {
        var snapshot = Declared.Write(
            failing.Select(device => Tables.DeviceChecks.Put(device, new DeviceCheckRecord { Reason = "timed out" })));

        Assert.Equal(why, FencingObstacle.Of(snapshot, "a"));
    }

    [Fact]
    public void Node_WithScriptsThatCannotBeChecked_HasNoObstacle()
    {
        var skipped = new DeviceCheckRecord { Reason = "it does not describe itself, and is run only to fence" };

        var snapshot = Declared.Write(
            [Tables.DeviceChecks.Put("bmc", skipped), Tables.DeviceChecks.Put("left", skipped)]);

        Assert.Equal("", FencingObstacle.Of(snapshot, "a"));
    }

    [Theory]
    [InlineData(true, "it was not asked", "")]
    [InlineData(false, "the agent printed: is run only to fence", "fence device bmc fails its check")]
    public void Node_WithAFailedCheck_IsJudgedByItsFieldAndNotByItsWords(bool onlyToFence, string reason, string why)
    {
        var check = new DeviceCheckRecord { OnlyToFence = onlyToFence, Reason = reason };

        var snapshot = Declared.Write([Tables.DeviceChecks.Put("bmc", check), Tables.DeviceChecks.Put("left", check)]);

        Assert.Equal(why, FencingObstacle.Of(snapshot, "a"));
    }

    [Fact]
    public void Node_WithoutALevel_HasAnObstacle() =>
        Assert.Equal("it has no fence device", FencingObstacle.Of(Declared, "b"));
}
