using Microkernel.Consensus.Hosting;

namespace Consensus.Tests.Hosting;

public sealed class TickClockTests
{
    private readonly ManualTime _time = new();
    private readonly Queue<Action> _path = new();
    private readonly TickClock _clock;

    public TickClockTests() => _clock = new TickClock(
        _time, TimeSpan.FromMilliseconds(50), heldMax: TimeSpan.FromMilliseconds(400), _path.Enqueue);

    [Fact]
    public void Take_EachInterval_IsOneTickEachAlthoughWakeUpsAreALittleLate()
    {
        var ticks = 0;
        for (; _time.Now.TotalMilliseconds <= 1000; _time.Advance(TimeSpan.FromMilliseconds(7)))
        {
            ticks += Take() ? 1 : 0;
        }

        Assert.Equal(19, ticks);
        Assert.Equal(TimeSpan.Zero, _clock.Paused);
    }

    [Theory]
    [InlineData(120, 2, 0)]
    [InlineData(250, 4, 0)]
    [InlineData(1000, 4, 750)]
    public void QuietTicks_SleptThrough_CountAndOnlyWhatExceedsThemIsAPause(int wokenAtMs, int ticks, int pausedMs)
    {
        Assert.Equal(250, _clock.MillisecondsToNext(_time.GetTimestamp(), quietTicks: 4));
        _time.MoveTo(TimeSpan.FromMilliseconds(wokenAtMs));

        Assert.Equal(ticks, _clock.TakeQuiet(_time.GetTimestamp(), quietTicks: 4));
        Assert.Equal(wokenAtMs >= 250, Take());
        Assert.Equal(TimeSpan.FromMilliseconds(pausedMs), _clock.Paused);
    }

    [Fact]
    public void Take_AfterAPauseOfTheProcess_IsOneTickAndTheNextOneAnIntervalLater()
    {
        _time.MoveTo(TimeSpan.FromMilliseconds(3000));

        Assert.True(Take());
        Assert.False(Take());
        _time.MoveTo(TimeSpan.FromMilliseconds(3049));
        Assert.False(Take());
        _time.MoveTo(TimeSpan.FromMilliseconds(3050));
        Assert.True(Take());
        Assert.Equal(TimeSpan.FromMilliseconds(2950), _clock.Paused);
    }

    [Fact]
    public void Take_WhileReceivedMessagesLieUnread_WaitsForThem()
    {
        _time.MoveTo(TimeSpan.FromMilliseconds(50));
        Assert.True(_clock.TryTake(_time.GetTimestamp()));

        _time.MoveTo(TimeSpan.FromMilliseconds(300));
        Assert.False(_clock.TryTake(_time.GetTimestamp()));
        Assert.Equal(50, _clock.MillisecondsToNext(_time.GetTimestamp()));
        _path.Dequeue()();
        Assert.Equal(0, _clock.MillisecondsToNext(_time.GetTimestamp()));
        Assert.True(_clock.TryTake(_time.GetTimestamp()));
        Assert.Equal(TimeSpan.FromMilliseconds(200), _clock.Paused);
    }

    [Fact]
    public void Take_MessagesNeverMoveAgain_TimePassesSlowly()
    {
        var ticks = 0;
        for (; _time.Now.TotalMilliseconds < 10_000; _time.Advance(TimeSpan.FromMilliseconds(10)))
        {
            ticks += _clock.TryTake(_time.GetTimestamp()) ? 1 : 0;
        }

        Assert.Equal(1 + (10_000 / 450), ticks);
        Assert.Single(_path);
    }

    private bool Take()
    {
        while (_path.TryDequeue(out var arrives))
        {
            arrives();
        }

        return _clock.TryTake(_time.GetTimestamp());
    }
}
