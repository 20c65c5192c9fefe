using Microkernel.Api.Waiting;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Api;

public sealed class GoalObstaclesTests
{
    private readonly WaitRequest _goal = Goal.Of(NodeTarget.Standby, "a");

    private readonly GetStatusResponse _status =
        new() { Quorate = true, Nodes = { new NodeStatus { Name = "a", State = NodeState.Online, Standby = true } } };

    private GoalObstacles Obstacles => new(new Outlook(_status, new()));

    [Fact]
    public void Standby_OfANodeThatAnArrayNeeds_WaitsWithoutALimit()
    {
        _status.Nodes[0].Needed = "array cannot spare it";

        Assert.Equal(["a waits, because array cannot spare it"], Obstacles.Of(_goal));
        Assert.False(Obstacles.AreFinal(_goal));
        Assert.True(TargetState.Read(_goal, _status) is { InTargetState: false, Unlimited: true });
    }

    [Fact]
    public void Standby_HeldUpByWhatTheStatusDoesNotList_IsStuck()
    {
        _status.Pending.Add(
            new PendingRequest { Kind = PendingKind.Standby, About = new() { Name = "a" }, Obstacle = "old" });

        Assert.Equal(["old"], Obstacles.Of(_goal));
        Assert.True(Obstacles.AreFinal(_goal));
    }
}
