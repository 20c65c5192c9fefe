using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class LocalResourcesTests
{
    /// <summary>A node without a quorum stops what may be active, and its watchdog resets it for that.</summary>
    [Theory]
    [InlineData("boot", true)]
    [InlineData("", true)]
    [InlineData("the boot before", false)]
    public async Task Resource_StartedByAnEarlierCore_MayBeActiveUnlessTheHostHasBootedSince(
        string bootId, bool mayBeActive)
    {
        await using var state = await TestState.StartAsync();

        await state.WriteAsync(Tables.Resources.Put(
            new("a", "db"), new ResourceRecord { State = RecordedState.Started, BootId = bootId }));

        Assert.Equal(mayBeActive, state.Local.MaybeActive().Count > 0);
    }

    [Fact]
    public async Task Record_OfWhatWasNotFound_HasNoKeyOfItsOwn()
    {
        await using var state = await TestState.StartAsync();

        // A controller has one caller at a time, and that of the state is run already.
        var local = new LocalResources(state.Tracker, state.Writer, state.Self);
        local.Set("db", new ResourceRecord { State = RecordedState.Stopped });
        await local.ReconcileAsync(state.Tracker.Current, TestContext.Current.CancellationToken);

        var stored = (await state.Writer.ReadBarrierAsync(TestContext.Current.CancellationToken)).Resources;
        Assert.Equal(RecordedState.Stopped, stored[new("a", "db")].State);
        Assert.False(stored.HasOwnKey(new("a", "db")));
    }
}
