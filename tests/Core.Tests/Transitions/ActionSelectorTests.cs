using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Core.Tests.Transitions;

public sealed class ActionSelectorTests
{
    private ClusterSnapshot _snapshot = Snapshots.Online("a", "b");

    [Fact]
    public void Next_MoreThanANodeTakes_FillsEachNode()
    {
        var looks = Actions(ActionKind.Probe, "a", 10).Concat(Actions(ActionKind.Probe, "b", 10));

        var next = Next(looks, [new ActionKey(ActionKind.Start, "a", "slow")]);

        Assert.Equal((3, 4), (next.Count(action => action.Node == "a"), next.Count(action => action.Node == "b")));
    }

    [Fact]
    public void Next_StopAmongStarts_ComesFirstAndNeedsNoRoom()
    {
        var starts = Actions(ActionKind.Start, "a", 10);
        var stop = Action(ActionKind.Stop, "a", "old");
        ActionKey[] busy = [.. Actions(ActionKind.Start, "a", 4, "busy").Select(ActionKey.Of)];

        Assert.Equal([stop], Next([.. starts, stop], busy));
    }

    [Fact]
    public void Next_RecoveryAmongNewResources_ComesFirst()
    {
        _snapshot = _snapshot.Record(
            "b", "web", new ResourceRecord { State = RecordedState.Stopped, StartSequence = 3 });
        var web = Action(ActionKind.Start, "a", "web");

        var next = Next([.. Actions(ActionKind.Start, "a", 10), web]);

        Assert.Equal(web, next[0]);
        Assert.Equal(4, next.Count);
    }

    [Fact]
    public void Next_LookAtWhatMayRun_ComesBeforeNewStarts()
    {
        _snapshot = _snapshot.Record("a", "db", new ResourceRecord { State = RecordedState.Started });
        var look = Action(ActionKind.Probe, "a", "db");

        Assert.Equal(look, Next([.. Actions(ActionKind.Start, "a", 10), look])[0]);
    }

    /// <summary>A web service among 300 others that a lost node ran must not be the last to come back.</summary>
    [Fact]
    public void Next_HigherPriority_ComesFirstAmongTheSame()
    {
        var web = Action(ActionKind.Start, "a", "web") with { Priority = 10 };

        Assert.Equal(web, Next([.. Actions(ActionKind.Start, "a", 10), web])[0]);
    }

    [Fact]
    public void Next_Fencing_NeedsNoRoom()
    {
        var fence = Action(ActionKind.Fence, "b", "");
        ActionKey[] busy = [.. Actions(ActionKind.Start, "b", 8).Select(ActionKey.Of)];

        Assert.Equal([fence], Next([fence], busy));
    }

    [Fact]
    public void Probes_ComeInPortions_AndLeaveRoomForStops()
    {
        var portion = Next(Actions(ActionKind.Probe, "a", 100), portion: 64);
        var stop = Action(ActionKind.Stop, "a", "web");

        var next = Next([Action(ActionKind.Probe, "a", "db"), stop], portion.ConvertAll(ActionKey.Of), portion: 64);

        Assert.Equal(64, portion.Count);
        Assert.Equal([stop], next);
    }

    private List<PlannedAction> Next(
        IEnumerable<PlannedAction> actions, IReadOnlyCollection<ActionKey>? underWay = null, int portion = 4) =>
        [.. ActionSelector.Next(actions, _snapshot, underWay ?? [], _ => 4, _ => portion)];

    private static IEnumerable<PlannedAction> Actions(ActionKind kind, string node, int count, string name = "r") =>
        Enumerable.Range(0, count).Select(i => Action(kind, node, $"{name}{i}"));

    private static PlannedAction Action(ActionKind kind, string node, string resource) =>
        new() { Id = 1, Kind = kind, Node = node, Resource = resource, Reason = "it is wanted" };
}
