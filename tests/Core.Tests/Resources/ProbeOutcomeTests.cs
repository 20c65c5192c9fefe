using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

/// <summary>What a look may conclude: only "not running" and "not installed" prove that nothing runs.</summary>
public class ProbeOutcomeTests
{
    private const string Boot = "this boot";

    private static readonly DateTimeOffset Now = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly ResourceDefinition Definition =
        new("db", "ocf:test:db", 1, new Dictionary<string, string>(), new Dictionary<string, string>());

    private static readonly ExecuteResponse NotInstalled =
        new() { Outcome = Outcome.FailedHere, State = ResourceState.Stopped, ExitCode = 5, Reason = "no mysqld" };

    [Theory]
    [InlineData(Outcome.Failed, ResourceState.Failed)]
    [InlineData(Outcome.FailedHere, ResourceState.Unspecified)]
    [InlineData(Outcome.FailedEverywhere, ResourceState.Unspecified)]
    [InlineData(Outcome.TimedOut, ResourceState.Unspecified)]
    [InlineData(Outcome.Unspecified, ResourceState.Unspecified)]
    public void Probe_ThatCannotTell_LeavesWhatHasToBeStopped(Outcome outcome, ResourceState state)
    {
        var probed = Probe(null, new ExecuteResponse { Outcome = outcome, State = state });

        Assert.Equal((RecordedState.Failed, "ocf:test:db"), (probed.State, probed.Agent));
        Assert.Null(ResourceOutcome.WhyUnfit(Apply(probed, Order.Stop, new ExecuteResponse { Outcome = Outcome.Ok })));
    }

    [Fact]
    public void Probe_FindsNothingInstalled_IsStoppedAndUnfitUntilALookFindsOtherwise()
    {
        var missing = Probe(null, NotInstalled);
        Assert.Equal(
            (RecordedState.Stopped, "no mysqld", 1u),
            (missing.State, ResourceOutcome.WhyUnfit(missing), missing.Failures));

        var again = Probe(missing, NotInstalled);
        Assert.Equal(1u, again.Failures);

        var installed = Probe(again, new ExecuteResponse { Outcome = Outcome.NotRunning });
        Assert.Equal(
            (RecordedState.Stopped, null, 0u),
            (installed.State, ResourceOutcome.WhyUnfit(installed), installed.Failures));
    }

    [Theory]
    [InlineData(Boot, RecordedState.Failed)]
    [InlineData("an earlier boot", RecordedState.Stopped)]
    public void Probe_AgentWasRemovedWhileItRan_ProvesNothingUntilTheNodeHasBooted(string boot, RecordedState expected)
    {
        var running = new ResourceRecord { State = RecordedState.Started, Agent = "ocf:test:db", BootId = boot };

        Assert.Equal(expected, Probe(running, NotInstalled).State);
    }

    [Fact]
    public void Probe_AgentWasRemovedAndAnEarlierVersionWroteTheRecord_ProvesNothing() =>
        Assert.Equal(
            RecordedState.Failed, Probe(new ResourceRecord { State = RecordedState.Started }, NotInstalled).State);

    [Fact]
    public void Start_FailedForWantOfSoftwareAndWasStopped_StaysUnfitUntilSomebodyForgivesIt()
    {
        var failed = Apply(
            new ResourceRecord { State = RecordedState.Stopped }, Order.Start,
            new ExecuteResponse
            {
                Outcome = Outcome.FailedHere,
                State = ResourceState.Failed,
                ExitCode = 5,
                Reason = "no mysqld",
            });
        Assert.Equal(RecordedState.Failed, failed.State);

        var stopped = Apply(failed, Order.Stop, new ExecuteResponse { Outcome = Outcome.Ok });
        Assert.Equal("no mysqld", ResourceOutcome.WhyUnfit(stopped));

        var forgiven = ResourceOutcome.WithFailuresCleared(stopped);
        Assert.Equal((RecordedState.Unspecified, null, 0u), (forgiven.State, forgiven.LastFailure, forgiven.Failures));
    }

    [Fact]
    public void Start_ThatNoDriverTook_LeavesItStopped()
    {
        var began = ResourceOutcome.Begin(
            new ResourceRecord { State = RecordedState.Stopped }, new() { Order = Order.Start }, Definition,
            TimeSpan.FromMinutes(1));

        var failed = Apply(
            began, Order.Start,
            new ExecuteResponse { Outcome = Outcome.Failed, State = ResourceState.Stopped, Reason = "no driver" });

        Assert.Equal(
            (RecordedState.Stopped, PendingOrder.Unspecified, "start", 1u),
            (failed.State, failed.Pending, failed.LastFailure.Operation, failed.Failures));
    }

    [Fact]
    public void Monitor_WithoutAnswer_LeavesItStartedAndNotWatchedUntilTheNextAnswer()
    {
        var started = new ResourceRecord { State = RecordedState.Started };

        var unwatched = MonitorOutcome.Watched(started, answered: false, Now);
        Assert.Equal((RecordedState.Started, Now), (unwatched.State, unwatched.NotWatchedSince.ToDateTimeOffset()));
        Assert.Same(unwatched, MonitorOutcome.Watched(unwatched, answered: false, Now.AddMinutes(1)));

        Assert.Null(MonitorOutcome.Watched(unwatched, answered: true, Now).NotWatchedSince);
        Assert.Same(started, MonitorOutcome.Watched(started, answered: true, Now));
    }

    private static ResourceRecord Probe(ResourceRecord? before, ExecuteResponse response) =>
        Apply(before, Order.Probe, response);

    private static ResourceRecord Apply(ResourceRecord? before, Order kind, ExecuteResponse response) =>
        ResourceOutcome.Apply(before, Definition, kind, response, new(Boot, Now)).Record;
}
