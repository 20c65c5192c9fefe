using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Core.Tests.Transitions;

public sealed class ActionBackOffTests
{
    private static readonly ActionKey Probe = new(ActionKind.Probe, "a", "web");
    private readonly ManualTime _time = new();
    private readonly ClusterSnapshot _snapshot = Snapshots.Online("a");
    private readonly ActionBackOff _backOff;

    public ActionBackOffTests() => _backOff = new ActionBackOff(_time);

    [Fact]
    public void Failed_AgainAndAgain_WaitsTwiceAsLongUpToABound()
    {
        var waits = Enumerable.Range(0, 7).Select(_ => _backOff.Failed(Probe, _snapshot).TotalSeconds).ToList();

        Assert.Equal([1, 2, 4, 8, 16, 30, 30], waits);
    }

    [Fact]
    public void Holds_UntilTheWaitIsOver()
    {
        _backOff.Failed(Probe, _snapshot);
        Assert.True(_backOff.Holds(Probe, _snapshot));

        _time.Advance(ActionBackOff.First);

        Assert.False(_backOff.Holds(Probe, _snapshot));
    }

    [Fact]
    public void Holds_NodeReportsSomethingNew_EndsAtOnceAndCountsFromOne()
    {
        _backOff.Failed(Probe, _snapshot);
        _backOff.Failed(Probe, _snapshot);
        var changed = _snapshot with
        {
            Reports = _snapshot.Reports.SetItem(
                "a", new NodeReport { Incarnation = "1", Drivers = { new DriverReport { Name = "ocf" } } }),
        };

        Assert.False(_backOff.Holds(Probe, changed));
        Assert.Equal(ActionBackOff.First, _backOff.Failed(Probe, changed));
    }

    [Fact]
    public void Holds_ConfigurationChanges_EndsAtOnce()
    {
        _backOff.Failed(Probe, _snapshot);

        Assert.False(_backOff.Holds(Probe, _snapshot with { ObjectsRevision = 7 }));
    }

    [Fact]
    public void Succeeded_CountsFromOneAgain()
    {
        _backOff.Failed(Probe, _snapshot);
        _backOff.Succeeded(Probe);

        Assert.False(_backOff.Holds(Probe, _snapshot));
        Assert.Equal(ActionBackOff.First, _backOff.Failed(Probe, _snapshot));
    }
}
