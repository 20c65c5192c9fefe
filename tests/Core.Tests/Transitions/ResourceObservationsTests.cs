using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Transitions;

/// <summary>What the scheduler is told of roles, and of migrations that continue or broke off.</summary>
public class ResourceObservationsTests
{
    private static readonly ResourceRecord Vm = new() { State = RecordedState.Started };

    private static readonly ResourceRecord Expected = new() { State = RecordedState.Stopped, ExpectedFrom = "a" };

    [Fact]
    public void Promoted_UntilItsPromotionEnded_IsTakenForStarted()
    {
        var record =
            new ResourceRecord { State = RecordedState.Started, Promoted = true, Pending = PendingOrder.Promote };
        var snapshot = Snapshots.Online("a").Record("a", "db", record).Attribute("a", "promotion:db", "10");
        var seen = See(snapshot, "a", "db");
        Assert.Equal((ObservedState.Started, ActionKind.Promote, 10), (seen.State, seen.Pending, seen.PromotionScore));

        snapshot = snapshot.Record("a", "db", new ResourceRecord(record) { Pending = PendingOrder.Unspecified });
        Assert.Equal(ObservedState.Promoted, See(snapshot, "a", "db").State);
    }

    [Fact]
    public void Stop_RecordedBeforeTheLeaderTookItIn_IsNoLongerPending()
    {
        ActionKey[] underWay = [new(ActionKind.Stop, "a", "vm")];
        var snapshot = Snapshots.Online("a").Record("a", "vm", Vm.Clone());
        Assert.Equal(ActionKind.Stop, See(snapshot, "a", "vm", underWay).Pending);

        snapshot = snapshot.Record("a", "vm", new ResourceRecord { State = RecordedState.Stopped });
        Assert.Null(See(snapshot, "a", "vm", underWay).Pending);
    }

    [Fact]
    public void Migration_GoesOn_BothSidesAreAsRecorded()
    {
        var source = Vm.Clone();
        (source.Pending, source.MigratedTo) = (PendingOrder.MigrateTo, "b");
        var snapshot = Snapshots.Online("a", "b").Record("a", "vm", source).Record("b", "vm", Expected.Clone());
        Assert.Equal(
            (ActionKind.MigrateTo, null), (See(snapshot, "a", "vm").Pending, See(snapshot, "a", "vm").MigratedTo));
        Assert.Equal(ObservedState.Stopped, See(snapshot, "b", "vm").State);

        snapshot = snapshot.Record("a", "vm", new ResourceRecord(source) { Pending = PendingOrder.Unspecified });
        Assert.Equal(
            (ObservedState.Started, "b"), (See(snapshot, "a", "vm").State, See(snapshot, "a", "vm").MigratedTo));
        Assert.Equal(ObservedState.Stopped, See(snapshot, "b", "vm").State);
    }

    [Fact]
    public void Migration_SourceIsLost_DestinationIsNotTakenForEmpty()
    {
        var source = Vm.Clone();
        (source.Pending, source.MigratedTo) = (PendingOrder.MigrateTo, "b");
        var snapshot = Snapshots.Online("a", "b").Record("a", "vm", source).Record("b", "vm", Expected.Clone());

        Assert.Equal(ObservedState.Unknown, See(snapshot.Member("a", MemberState.Offline), "b", "vm").State);
    }

    [Fact]
    public void Migration_Failed_BothSidesAreLookedAt()
    {
        var source = new ResourceRecord { State = RecordedState.Unspecified };
        var snapshot = Snapshots.Online("a", "b").Record("a", "vm", source).Record("b", "vm", Expected.Clone());

        Assert.Equal(ObservedState.Unknown, See(snapshot, "a", "vm").State);
        Assert.Equal(ObservedState.Unknown, See(snapshot, "b", "vm").State);
    }

    [Fact]
    public void Migration_DestinationIsLost_SourceIsLookedAt()
    {
        var source = Vm.Clone();
        source.MigratedTo = "b";
        var snapshot = Snapshots.Online("a", "b").Record("a", "vm", source).Member("b", MemberState.Offline);

        Assert.Equal(ObservedState.Unknown, See(snapshot, "a", "vm").State);
    }

    [Fact]
    public void ChangedParameters_OnlyReloadableOnes_AreReloadedAndNotSeenAsAnotherDefinition()
    {
        var before = new ResourceSpec { Agent = "ocf:test:db", Parameters = { ["debug"] = "0", ["port"] = "1" } };
        var record = new ResourceRecord
        {
            State = RecordedState.Started,
            Digest = DefinitionDigest.Of(before),
            Parameters = { before.Parameters },
            Reloadable = { "debug", "disk.*.size", "on.*.debug" },
        };
        var after = before.Clone();
        after.Parameters.Add(new Dictionary<string, string> { ["disk.1.size"] = "5", ["on.a.debug"] = "2" });
        after.Parameters["debug"] = "1";
        var snapshot = Snapshots.Online("a").Record("a", "db", record).Declare("db", o => o.Resource = after);

        Assert.Equal([ActionKind.Reload], Planned(snapshot));

        Assert.All(
            [
                snapshot.Declare("a", o => o.Node = new NodeSpec { Maintenance = true }),
                snapshot.Declare("all", o => o.Group = new GroupSpec { Members = { "db" }, Maintenance = true }),
                snapshot.Declare("all", o => o.Group = new GroupSpec { Members = { "db" }, Managed = false }),
            ],
            leftAlone => Assert.Empty(Planned(leftAlone)));

        after.Parameters["port"] = "2";
        Assert.Equal([ActionKind.Stop, ActionKind.Start], Planned(snapshot));
    }

    [Fact]
    public void Unfit_UntilItsDefinitionChanges_IsKeptAwayAndThenLookedAtAgain()
    {
        var declared = new ResourceSpec { Agent = "ocf:test:missing" };
        var record = new ResourceRecord
        {
            State = RecordedState.Stopped,
            Digest = DefinitionDigest.Of(declared),
            Failures = 1,
            LastFailure = new OperationFailure { Operation = "probe", Reason = "not installed", Unfit = true },
        };
        var snapshot = Snapshots.Online("a").Record("a", "db", record).Declare("db", o => o.Resource = declared);
        var seen = See(snapshot, "a", "db");
        Assert.Equal((ObservedState.Stopped, "not installed", 0), (seen.State, seen.Unfit, seen.FailureCount));

        declared.Agent = "ocf:test:there";

        Assert.Equal(ObservedState.Unknown, See(snapshot, "a", "db").State);
    }

    private static IEnumerable<ActionKind> Planned(ClusterSnapshot snapshot) => Scheduler
        .Plan(new SchedulerInputs().Build(snapshot, quorate: true, [], DateTimeOffset.UnixEpoch)).Actions
        .Select(action => action.Kind);

    private static ResourceObservation See(
        ClusterSnapshot snapshot, string node, string resource, params ActionKey[] underWay)
    {
        var input = new SchedulerInputs().Build(snapshot, quorate: true, underWay, DateTimeOffset.UnixEpoch);
        return input.Nodes.Single(seen => seen.Name == node).Resources.Single(seen => seen.Resource == resource);
    }
}
