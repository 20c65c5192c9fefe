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
    public void Volume_OfWhichOneCopyIsAwaited_IsNotHeldUpByTheOtherHost()
    {
        var storage = new AwaitedStorage { VolumeBytes = { ["data"] = 16 << 20 }, SingleCopies = { ["data"] = "a" } };
        var failure = new ResourceFailure { Node = "b", Operation = "start", Reason = "no disk" };
        _status.Resources.Add(new ResourceStatus { Name = "data", Failures = { failure } });

        Assert.Empty(Obstacles.Of(new() { Storage = storage }));
        Assert.Equal("data is not complete on a", storage.Missing(_status));

        _status.Nodes[0].Attributes["volume:data"] = "16 Secondary complete";
        Assert.Null(storage.Missing(_status));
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
