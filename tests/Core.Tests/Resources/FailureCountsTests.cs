using Microkernel.Core.Tests.Transitions;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

public sealed class FailureCountsTests
{
    private static readonly ActionContext Context = new("first boot", DateTimeOffset.UnixEpoch);

    private static readonly NodeIdentity Rebooted = new("test", "a", "a2", 2, "1.0", "second boot");

    private static readonly ResourceDefinition Definition =
        new("db", "ocf:test:db", 1, new Dictionary<string, string>(),
            new Dictionary<string, string>())
        { FailureTimeout = TimeSpan.FromSeconds(15) };

    [Theory]
    [InlineData(14, 2)]
    [InlineData(15, 1)]
    public void Failure_CountsWithTheOneBeforeOnlyWithinTheFailureTimeout(int secondsLater, uint count) =>
        Assert.Equal(count, Fail(Fail(null, Order.Start), Order.Start, secondsLater).Failures);

    [Fact]
    public void Failure_AfterTheClockWasSetAhead_StillCountsWithTheOneBefore() =>
        Assert.Equal(2u, ResourceOutcome.Apply(
            Fail(null, Order.Start), Definition, Order.Start, new ExecuteResponse { Outcome = Outcome.Failed },
            Context with { Now = Context.Now.AddHours(2) }).Record.Failures);

    [Fact]
    public void Failures_OfDifferentOperations_AreToldApart()
    {
        var record = Fail(Fail(Fail(null, Order.Promote), Order.Promote), Order.Demote);

        Assert.Equal((3u, 1u), (record.Failures, FailureCounts.RepeatsOf(record)));
    }

    [Theory]
    [InlineData("first boot", 1)]
    [InlineData("second boot", 0)]
    public void Failures_EndWithTheBootAndNotWithTheCore(string boot, uint count) =>
        Assert.Equal(count, ResourceOutcome.Inherited(
            Fail(null, Order.Start), Rebooted with { BootId = boot }, isDeclared: true)!.Failures);

    [Fact]
    public void Stop_ThatOnlyTheEndOfTheBootCompleted_IsRememberedUntilACleanup()
    {
        var back = ResourceOutcome.Inherited(Fail(null, Order.Stop), Rebooted, isDeclared: true)!;

        Assert.NotNull(back.FencedForStop);
        Assert.Null(ResourceOutcome.WithFailuresCleared(back).FencedForStop);
    }

    [Fact]
    public void Resource_UnwellWhileNotManaged_CountsNothingAndIsSeenToRecover()
    {
        var unmanaged = Context with { IsManaged = false };
        var started = new ResourceRecord { State = RecordedState.Started };

        var unwell = MonitorOutcome.Apply(
            started, Definition, new ExecuteResponse { Outcome = Outcome.Failed, Reason = "patched" },
            unmanaged).Record;
        Assert.Equal(
            (RecordedState.Failed, 0u, "patched"), (unwell.State, unwell.Failures, unwell.UnmanagedFinding));
        Assert.NotEmpty(MonitorPolicy.DueFor(Snapshots.Online("a").Resources("db"), "db", unwell));

        var well = MonitorOutcome.Apply(
            unwell, Definition, new ExecuteResponse { Outcome = Outcome.Ok }, unmanaged).Record;
        Assert.Equal((RecordedState.Started, 0u, ""), (well.State, well.Failures, well.UnmanagedFinding));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Resource_UnwellWhileNotManaged_IsAnEventUnlessInMaintenance(bool isInMaintenance, bool isEvent)
    {
        var (record, failure) = MonitorOutcome.Apply(
            new ResourceRecord { State = RecordedState.Started }, Definition,
            new ExecuteResponse { Outcome = Outcome.Failed, Reason = "restarting" },
            Context with { IsManaged = false, IsInMaintenance = isInMaintenance });

        Assert.Equal(("restarting", isEvent), (record.UnmanagedFinding, failure is not null));
    }

    [Theory]
    [InlineData(false, RecordedState.Unspecified, 0)]
    [InlineData(true, RecordedState.Failed, 1)]
    public void Resource_GoneAfterADemotion_HasFailedOnlyIfItWasSeenRunningSince(
        bool wasSeen, RecordedState state, uint failures)
    {
        var well = new ExecuteResponse { Outcome = Outcome.Ok };
        var record = ResourceOutcome.Apply(
            new ResourceRecord { State = RecordedState.Started }, Definition, Order.Demote, well, Context).Record;
        if (wasSeen)
        {
            record = MonitorOutcome.Apply(record, Definition, well, Context).Record;
        }

        record = MonitorOutcome.Apply(
            record, Definition, new ExecuteResponse { Outcome = Outcome.NotRunning }, Context).Record;

        Assert.Equal((state, failures), (record.State, record.Failures));
    }

    [Theory]
    [InlineData(Outcome.NotRunning, RecordedState.Stopped)]
    [InlineData(Outcome.Ok, RecordedState.Unspecified)]
    public void Monitor_OfTheStoppedRole_HasASecondCopyProbedAndCountsNothing(Outcome outcome, RecordedState state)
    {
        var (record, _) = MonitorOutcome.Apply(
            new ResourceRecord { State = RecordedState.Stopped }, Definition, new ExecuteResponse { Outcome = outcome },
            Context);

        Assert.Equal((state, 0u), (record.State, record.Failures));
    }

    [Theory]
    [InlineData(Outcome.FailedHere, Outcome.FailedHere, true)]
    [InlineData(Outcome.Failed, Outcome.FailedHere, false)]
    [InlineData(Outcome.FailedHere, Outcome.TimedOut, false)]
    public void Resource_NeverRan_OnlyWhereItsAgentRefusedStartAndStop(Outcome start, Outcome stop, bool neverRan) =>
        Assert.Equal(neverRan, ResourceOutcome.IsRefusedLikeItsStart(
            Fail(null, Order.Start, outcome: start), new ExecuteResponse { Outcome = stop }));

    private static ResourceRecord Fail(
        ResourceRecord? before, Order kind, int secondsLater = 0, Outcome outcome = Outcome.Failed) =>
        ResourceOutcome.Apply(
            before, Definition, kind, new ExecuteResponse { Outcome = outcome },
            Context with { Uptime = TimeSpan.FromSeconds(secondsLater) }).Record;
}
