using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Throttling;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.Throttling;

public sealed class ActionThrottleTests
{
    private readonly ManualTime _time = new();
    private readonly ActionThrottle _throttle;
    private int _limit = 2;

    public ActionThrottleTests() => _throttle = new ActionThrottle(
        () => _limit, _time, new KernelContext(new Inline(), new(_time, NullLogger<InternalErrors>.Instance), _time));

    [Fact]
    public async Task Enter_MoreThanTheLimit_WaitsUntilOneHasEnded()
    {
        var first = await EnterAsync(ActionUrgency.Probe);
        await EnterAsync(ActionUrgency.Probe);
        var third = EnterAsync(ActionUrgency.Probe);

        Assert.False(third.IsCompleted);
        Assert.Equal((2, 1), (_throttle.Running, _throttle.Waiting));

        first.Dispose();
        await third;
        Assert.Equal((2, 0), (_throttle.Running, _throttle.Waiting));
    }

    [Fact]
    public async Task Enter_Stop_OvertakesWhatWaitsAndNeedsNoFreePlace()
    {
        await EnterAsync(ActionUrgency.Soon);
        await EnterAsync(ActionUrgency.Soon);
        var look = EnterAsync(ActionUrgency.Probe);

        await EnterAsync(ActionUrgency.AtOnce);

        Assert.False(look.IsCompleted);
    }

    [Fact]
    public async Task Enter_MonitorThatGivesWay_TakesAFreePlaceButWaitsForNone()
    {
        var ct = TestContext.Current.CancellationToken;
        using var action = new CancellationTokenSource();
        await EnterAsync(ActionUrgency.Soon);
        var free = await _throttle.EnterAsync(ActionUrgency.Recurring, ct, new CancellationToken(canceled: true));
        var waiting = _throttle.EnterAsync(ActionUrgency.Recurring, ct, action.Token);

        await action.CancelAsync();

        var ended = await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.Equal(action.Token, ended.CancellationToken);
        free.Dispose();
        Assert.Equal((1, 0), (_throttle.Running, _throttle.Waiting));
    }

    [Fact]
    public async Task Enter_ManyStops_AreBoundedToo()
    {
        for (var i = 0; i < 4; i++)
        {
            await EnterAsync(ActionUrgency.AtOnce);
        }

        Assert.False(EnterAsync(ActionUrgency.AtOnce).IsCompleted);
    }

    [Fact]
    public async Task Enter_Start_OvertakesLooks()
    {
        var running = await EnterAsync(ActionUrgency.Probe);
        await EnterAsync(ActionUrgency.Probe);
        var look = EnterAsync(ActionUrgency.Probe);
        var start = EnterAsync(ActionUrgency.Soon);

        running.Dispose();

        await start;
        Assert.False(look.IsCompleted);
    }

    [Fact]
    public async Task Enter_LookThatHasWaitedLong_ComesBeforeANewStart()
    {
        var running = await EnterAsync(ActionUrgency.Probe);
        _limit = 1;
        var look = EnterAsync(ActionUrgency.Probe);
        _time.Advance(TimeSpan.FromSeconds(11));
        var start = EnterAsync(ActionUrgency.Soon);

        running.Dispose();

        await look;
        Assert.False(start.IsCompleted);
    }

    /// <summary>A thousand monitors on a busy host are always due: a start behind them would never come.</summary>
    [Fact]
    public async Task Enter_MonitorsWithoutEnd_LeaveThreeOfFourPlacesToOrders()
    {
        _limit = 1;
        var running = await EnterAsync(ActionUrgency.Recurring);
        var monitors = Enumerable.Range(0, 20).Select(_ => EnterAsync(ActionUrgency.Recurring)).ToList();
        _time.Advance(TimeSpan.FromMinutes(1));
        var starts = Enumerable.Range(0, 6).Select(_ => EnterAsync(ActionUrgency.Soon)).ToList();

        for (var i = 0; i < 8; i++)
        {
            running.Dispose();
            running = await await Task.WhenAny(monitors.Concat(starts));
            monitors.RemoveAll(one => one.IsCompleted);
            starts.RemoveAll(one => one.IsCompleted);
        }

        Assert.Empty(starts);
        Assert.Equal(18, monitors.Count);
    }

    [Fact]
    public async Task Enter_OthersOnlyWait_HasTheirPlaces()
    {
        await EnterAsync(ActionUrgency.Soon);
        await EnterAsync(ActionUrgency.Soon);
        var third = EnterAsync(ActionUrgency.Soon);
        Assert.False(third.IsCompleted);

        _time.Advance(ActionThrottle.ComputesMax);

        await third;
        Assert.Equal(3, _throttle.Running);
    }

    [Fact]
    public async Task Enter_NoLongerWanted_LeavesTheQueue()
    {
        var running = await EnterAsync(ActionUrgency.Probe);
        await EnterAsync(ActionUrgency.Probe);
        using var unwanted = new CancellationTokenSource();
        var cancelled = _throttle.EnterAsync(ActionUrgency.Probe, unwanted.Token);
        var next = EnterAsync(ActionUrgency.Probe);

        await unwanted.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        running.Dispose();

        await next;
        Assert.Equal((2, 0), (_throttle.Running, _throttle.Waiting));
    }

    private Task<IDisposable> EnterAsync(ActionUrgency urgency) =>
        _throttle.EnterAsync(urgency, TestContext.Current.CancellationToken);

    private sealed class Inline : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => d(state);
    }
}
