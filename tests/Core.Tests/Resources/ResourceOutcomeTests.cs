using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using Microkernel.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

public class ResourceOutcomeTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    private const string Boot = "this boot";

    private static readonly ResourceDefinition Promotable = new(
        "db", "ocf:test:db", 1, new Dictionary<string, string>(), new Dictionary<string, string>())
    {
        Cloned = new CloneSpec { Promotable = new PromotableSpec() },
    };

    [Fact]
    public void Promote_FromBeginToEnd_MayBePromotedFromTheFirstMoment()
    {
        var began = ResourceOutcome.Begin(
            Started(), new() { Order = Order.Promote }, Promotable, TimeSpan.FromMinutes(1));
        Assert.Equal((PendingOrder.Promote, true), (began.Pending, began.Promoted));

        var done = Apply(began, Order.Promote, Outcome.Ok);
        Assert.Equal(
            (PendingOrder.Unspecified, true, RecordedState.Started), (done.Pending, done.Promoted, done.State));
        Assert.False(Apply(done, Order.Demote, Outcome.Ok).Promoted);
    }

    [Theory]
    [InlineData(Order.Promote)]
    [InlineData(Order.Demote)]
    public void RoleChange_Failed_MayBePromotedAndHasToBeStopped(Order kind)
    {
        var failed = Apply(Started(promoted: true), kind, Outcome.Failed);

        Assert.Equal((RecordedState.Failed, true, 1u), (failed.State, failed.Promoted, failed.Failures));
        Assert.Equal(kind == Order.Promote ? "promote" : "demote", failed.LastFailure.Operation);
        Assert.False(Apply(failed, Order.Stop, Outcome.Ok).Promoted);
    }

    [Fact]
    public void Demote_OfAFailedInstance_LeavesItFailedAndNoLongerPromoted()
    {
        var failed = Started(promoted: true);
        failed.State = RecordedState.Failed;

        var demoted = Apply(failed, Order.Demote, Outcome.Ok);

        Assert.Equal((RecordedState.Failed, false), (demoted.State, demoted.Promoted));
    }

    [Fact]
    public void Probe_FindsAPromotedInstance_TakesItForWhatItIs()
    {
        var found = Apply(null, Order.Probe, Outcome.Ok, ResourceState.Promoted);

        Assert.Equal((RecordedState.Started, true, "ocf:test:db"), (found.State, found.Promoted, found.Agent));
    }

    [Fact]
    public void MigrateTo_Succeeded_RunsAsARemainderUntilItIsStopped()
    {
        var began = ResourceOutcome.Begin(
            Started(), new() { Order = Order.MigrateTo, Peer = "b" }, Promotable, TimeSpan.FromMinutes(1));
        var moved = Apply(began, Order.MigrateTo, Outcome.Ok);

        Assert.Equal((RecordedState.Started, "b"), (moved.State, moved.MigratedTo));
        Assert.Equal("", Apply(moved, Order.Stop, Outcome.Ok).MigratedTo);
    }

    [Fact]
    public void MigrateTo_Failed_IsNotKnownRatherThanStopped()
    {
        var began = ResourceOutcome.Begin(
            Started(), new() { Order = Order.MigrateTo, Peer = "b" }, Promotable, TimeSpan.FromMinutes(1));
        var failed = Apply(began, Order.MigrateTo, Outcome.Failed);

        Assert.Equal((RecordedState.Unspecified, "", 1u), (failed.State, failed.MigratedTo, failed.Failures));
    }

    [Fact]
    public void MigrateTo_FailedAndTheAgentSawThatItGoesOnHere_IsStarted()
    {
        var began = ResourceOutcome.Begin(
            Started(), new() { Order = Order.MigrateTo, Peer = "b" }, Promotable, TimeSpan.FromMinutes(1));
        var failed = Apply(began, Order.MigrateTo, Outcome.Failed, ResourceState.Started);

        Assert.Equal((RecordedState.Started, "", 1u), (failed.State, failed.MigratedTo, failed.Failures));
    }

    [Fact]
    public void MigrateFrom_Succeeded_RunsAsIfStartedHere()
    {
        var expected = ResourceOutcome.Begin(
            new(), new() { Order = Order.Expect, Peer = "a" }, Promotable, TimeSpan.FromMinutes(1));
        Assert.Equal("a", expected.ExpectedFrom);

        var came = Apply(expected, Order.MigrateFrom, Outcome.Ok);
        Assert.Equal((RecordedState.Started, "", "ocf:test:db"), (came.State, came.ExpectedFrom, came.Agent));
    }

    [Fact]
    public void Reload_Failed_LeavesTheRestartToTheScheduler()
    {
        var before = Started();
        before.Digest = "of before";
        before.Reloadable.Add("debug");

        var failed = Apply(before, Order.Reload, Outcome.Failed);

        Assert.Equal((RecordedState.Started, "of before"), (failed.State, failed.Digest));
        Assert.Empty(failed.Reloadable);
    }

    [Fact]
    public void Reload_AfterAFileHasChanged_KeepsTheFileThatItWasStartedWith()
    {
        var (reloaded, _) = ResourceOutcome.Apply(
            new(Started()) { Files = { "old" } }, Promotable with { Digest = "changed", Files = ["new"] }, Order.Reload,
            new ExecuteResponse { Outcome = Outcome.Ok }, new(Boot, Now));

        Assert.Equal(("changed", "old"), (reloaded.Digest, Assert.Single(reloaded.Files)));
    }

    [Theory]
    [InlineData(true, ResourceState.Started, "it is no longer promoted")]
    [InlineData(false, ResourceState.Promoted, "it is promoted, but not by the cluster")]
    public void Monitor_FindsAnotherRole_CountsAsAFailure(bool promoted, ResourceState seen, string reason)
    {
        var (record, failure) = MonitorOutcome.Apply(
            Started(promoted), Promotable, new ExecuteResponse { Outcome = Outcome.Ok, State = seen }, new(Boot, Now));

        Assert.Equal((RecordedState.Started, !promoted, reason), (record.State, record.Promoted, failure?.Reason));
    }

    [Theory]
    [InlineData(true, RecordedState.Failed)]
    [InlineData(false, RecordedState.Unspecified)]
    public void Monitor_FindsNothingRunning_IsNoProofThatNothingIsLeft(bool isManaged, RecordedState state)
    {
        var (record, _) = MonitorOutcome.Apply(
            Started(promoted: true), Promotable, new ExecuteResponse { Outcome = Outcome.NotRunning },
            new(Boot, Now) { IsManaged = isManaged });

        Assert.Equal((state, false, isManaged ? 1u : 0u), (record.State, record.Promoted, record.Failures));
    }

    [Fact]
    public void Apply_StopForItsNodeToLeave_IsRememberedUntilItIsActiveAgain()
    {
        var left = Apply(Started(), Order.Stop, Outcome.Ok, leaves: true);
        Assert.NotNull(left.LeftAt);

        var probed = Apply(left, Order.Probe, Outcome.NotRunning);
        Assert.Equal(left.LeftAt, probed.LeftAt);
        Assert.Null(Apply(probed, Order.Start, Outcome.Ok).LeftAt);
    }

    [Fact]
    public void Apply_AgentSaysWhatItNeeds_IsRememberedUntilItSaysOther()
    {
        var response = new ExecuteResponse { Outcome = Outcome.NotRunning, Utilization = { ["memory"] = 4096 } };

        var probed = ResourceOutcome.Apply(
            null, Promotable, Order.Probe, response, new(Boot, Now)).Record;
        var stopped = Apply(Apply(probed, Order.Start, Outcome.Ok), Order.Stop, Outcome.Ok);

        Assert.Equal(4096, stopped.Utilization["memory"]);
    }

    [Fact]
    public void Cleanup_WhereAGuestDoesNotRun_LooksAnewAtWhatItNeeds()
    {
        var record = new ResourceRecord { State = RecordedState.Stopped };
        Assert.False(ResourceOutcome.NeedsCleanup(record));

        record.Utilization["memory"] = 4096;

        Assert.True(ResourceOutcome.NeedsCleanup(record));
    }

    private static ResourceRecord Started(bool promoted = false) =>
        new() { State = RecordedState.Started, Agent = "ocf:test:db", Promoted = promoted };

    private static ResourceRecord Apply(
        ResourceRecord? before, Order kind, Outcome outcome, ResourceState state = ResourceState.Unspecified,
        bool leaves = false) =>
        ResourceOutcome.Apply(
            before, Promotable, kind, new ExecuteResponse { Outcome = outcome, State = state },
            new(Boot, Now) { Leaves = leaves }).Record;
}
