using Microkernel.Drill.Checks;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class ServiceCableTests
{
    [Theory]
    [InlineData("", 1, 5)]
    [InlineData("MK-LINK-UNSTEADY", 1, 45)]
    [InlineData("MK-NO-LINK", 1, null)]
    [InlineData("", 100_000, null)]
    public void Wait_DependsOnTheOtherLinkAndOnWhatHoldsTheAddress(string code, int stickiness, int? seconds)
    {
        var status = new ResourceStatus { Name = "ip" };
        status.Obstacles.Add(code.Length == 0 ? [] : [new TakeoverObstacle { Node = "b", Code = code }]);
        var spec = new ResourceSpec { Agent = "ocf:heartbeat:IPaddr2", Stickiness = stickiness };
        var snapshot = new DrillSnapshot(
            new() { Resources = { status } }, [new() { Metadata = new() { Name = "ip" }, Resource = spec }], []);
        var loss = new DrillLoss { Node = "a", Moves = { new DrillMove { Resource = "ip", Node = "b" } } };

        Assert.Equal(seconds, ServiceCable.WaitsOf(snapshot, loss).Single().Wait?.Seconds);
    }
}
