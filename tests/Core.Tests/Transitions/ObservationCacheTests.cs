using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.Transitions;

/// <summary>What the leader keeps from one plan's input never hides a change from the next.</summary>
public sealed class ObservationCacheTests
{
    private readonly SchedulerInputs _inputs = new();
    private readonly ResourceObservation _first;

    private readonly ClusterSnapshot _snapshot = Snapshots.Online("n1", "n2").Resources("r")
        .Record("n1", "r", new ResourceRecord { State = RecordedState.Stopped });

    public ObservationCacheTests() => _first = Observe(_snapshot);

    [Fact]
    public void StoppedResource_AnotherNodeChanges_IsNotConvertedAgain() =>
        Assert.Same(_first, Observe(_snapshot.Run("n2", "r")));

    [Fact]
    public void StoppedResource_AnotherIsProbedOnItsNode_IsNotConvertedAgain() =>
        Assert.Same(_first, Observe(_snapshot.Record("n1", "s", new() { State = RecordedState.Stopped })));

    [Fact]
    public void StoppedResource_IsFoundStoppedAsAnotherDefinition_IsUnknown()
    {
        var stopped = new ResourceRecord { State = RecordedState.Stopped, StoppedAs = 1 };

        Assert.Equal(ObservedState.Unknown, Observe(_snapshot.Record("n1", "r", stopped)).State);
    }

    [Fact]
    public void StoppedResource_Starts_IsStarted() =>
        Assert.Equal(ObservedState.Started, Observe(_snapshot.Run("n1", "r")).State);

    [Fact]
    public void StoppedResource_IsToBeProbedAgain_IsUnknown() =>
        Assert.Equal(ObservedState.Unknown, Observe(_snapshot.Write(Refreshes.Writes([Refreshes.All]))).State);

    [Fact]
    public void StoppedResource_ItsCoreRestarts_IsUnknown() => Assert.Equal(
        ObservedState.Unknown,
        Observe(_snapshot with { Members = _snapshot.Members.SetItem("n1", new() { Incarnation = "2" }) }).State);

    [Fact]
    public void StoppedResource_GetsAPromotionScore_HasIt() =>
        Assert.Equal(5, Observe(_snapshot.Attribute("n1", "promotion:r", "5")).PromotionScore);

    [Fact]
    public void StoppedResource_StartIsDispatched_IsPendingOnlyMeanwhile()
    {
        Assert.Equal(ActionKind.Start, Observe(_snapshot, new ActionKey(ActionKind.Start, "n1", "r")).Pending);
        Assert.Null(Observe(_snapshot).Pending);
    }

    private ResourceObservation Observe(ClusterSnapshot snapshot, params ActionKey[] underWay) =>
        _inputs.Build(snapshot, quorate: true, underWay, DateTimeOffset.UnixEpoch).Nodes[0].Resources
            .Single(seen => seen.Resource == "r");
}
