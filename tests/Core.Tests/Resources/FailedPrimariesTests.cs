using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.Tests.State;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Core.Tests.Resources;

public sealed class FailedPrimariesTests
{
    private static readonly ActionContext Context = new("boot", DateTimeOffset.UnixEpoch.AddDays(1));

    private static readonly ResourceDefinition Definition = new(
        "db", "ocf:test:db", 1, new Dictionary<string, string>(), new Dictionary<string, string>())
    {
        Cloned = new V1.CloneSpec { Promotable = new V1.PromotableSpec() },
    };

    private static ResourceRecord Primary => Apply(Apply(null, Order.Start), Order.Promote);

    [Fact]
    public void Primary_ThatWasKilled_IsRememberedUntilItIsPromotedAgain()
    {
        var restarted = Apply(Apply(Killed(Primary), Order.Stop), Order.Start);

        Assert.NotNull(restarted.FailedAsPrimary);
        Assert.Null(Apply(restarted, Order.Promote).FailedAsPrimary);
        Assert.Null(ResourceOutcome.WithFailuresCleared(restarted).FailedAsPrimary);
    }

    [Fact]
    public void Primary_ThatAProbeFindsGone_HasFailed() =>
        Assert.NotNull(Apply(Primary, Order.Probe, Outcome.NotRunning).FailedAsPrimary);

    [Fact]
    public void Replica_ThatWasKilledAfterItsDemotion_HasNotFailedAsPrimary() =>
        Assert.Null(Killed(Apply(Primary, Order.Demote)).FailedAsPrimary);

    [Theory]
    [InlineData(RecordedState.Started, false, -60, true)]
    [InlineData(RecordedState.Started, false, 60, false)]
    [InlineData(RecordedState.Started, true, 60, true)]
    [InlineData(RecordedState.Failed, false, -60, false)]
    public async Task FailedPrimary_BesideAnotherCopy_YieldsOnlyIfThatKeptRunningOrIsPromoted(
        RecordedState other, bool isPromoted, int sinceSeconds, bool yields)
    {
        await using var state = await TestState.StartAsync();
        var since = Context.Now.AddSeconds(sinceSeconds).ToTimestamp();
        await state.WriteAsync(Tables.Members.Put("b", new MemberRecord { State = MemberState.Online }));
        await state.WriteAsync(
            Tables.Resources.Put(new("b", "db"), new() { State = other, Promoted = isPromoted, Since = since }));

        Assert.Equal(
            yields, FailedPrimaries.YieldsRole(state.Tracker.Current, new("a", "db"), Killed(Primary), Context.Now));
    }

    private static ResourceRecord Killed(ResourceRecord record) =>
        MonitorOutcome.Apply(record, Definition, new ExecuteResponse { Outcome = Outcome.NotRunning }, Context).Record;

    private static ResourceRecord Apply(ResourceRecord? before, Order kind, Outcome outcome = Outcome.Ok) =>
        ResourceOutcome.Apply(before, Definition, kind, new ExecuteResponse { Outcome = outcome }, Context).Record;
}
