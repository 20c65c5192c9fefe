using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Fencing;

namespace Microkernel.Core.Tests.Fencing;

public class InFlightFencingTests
{
    private static readonly TimeSpan Bound = TimeSpan.FromSeconds(60);

    private readonly ManualTime _time = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task MayHit_ShotOfAnEarlierLeader_UntilItIsSurelyOver()
    {
        await using var state = await TestState.StartAsync();
        var inFlight = new InFlightFencing(state.Tracker, state.Writer, _time);
        Assert.True(await inFlight.BeginAsync("b", "lost", Bound, await state.LeaderAsync("c", 1), Cancel));
        await state.LeaderAsync("a", 2);

        Assert.True(inFlight.MayHit("b"));
        _time.Advance(Bound - TimeSpan.FromMilliseconds(1));
        Assert.True(inFlight.MayHit("b"));
        _time.Advance(TimeSpan.FromMilliseconds(1));
        Assert.False(inFlight.MayHit("b"));
        Assert.False(inFlight.MayHit("d"));
    }

    [Fact]
    public async Task MayHit_OwnShot_IsForTheOneWhoShootsToKnow()
    {
        await using var state = await TestState.StartAsync();
        var inFlight = new InFlightFencing(state.Tracker, state.Writer, _time);
        await inFlight.BeginAsync("b", "lost", Bound, await state.LeaderAsync(), Cancel);
        await Eventually.TrueAsync(() => state.Tracker.Current.InFlightFencings.ContainsKey("b"), "the record");

        Assert.False(inFlight.MayHit("b"));
    }

    [Fact]
    public async Task Begin_LeaderOfAnOldTerm_MayNotShoot()
    {
        await using var state = await TestState.StartAsync();
        var old = await state.LeaderAsync("a", 1);
        await state.LeaderAsync("c", 2);

        Assert.False(
            await new InFlightFencing(state.Tracker, state.Writer, _time).BeginAsync("b", "lost", Bound, old, Cancel));
    }
}
