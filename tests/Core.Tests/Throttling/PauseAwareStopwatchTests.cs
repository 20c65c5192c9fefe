using Microkernel.Kernel.Throttling;

namespace Microkernel.Core.Tests.Throttling;

public sealed class PauseAwareStopwatchTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    [Fact]
    public void Look_ProcessStoodStill_CountsOneInterval()
    {
        var time = new ManualTime();
        var stopwatch = new PauseAwareStopwatch(time, Interval);
        time.Advance(Interval);
        stopwatch.Read();

        time.Advance(TimeSpan.FromMinutes(5));

        Assert.Equal(2 * Interval, stopwatch.Read());
    }

    [Fact]
    public void Look_AgainAndAgain_CountsAllTime()
    {
        var time = new ManualTime();
        var stopwatch = new PauseAwareStopwatch(time, Interval);
        for (var i = 0; i < 10; i++)
        {
            time.Advance(TimeSpan.FromMilliseconds(300));
            stopwatch.Read();
        }

        Assert.Equal(TimeSpan.FromSeconds(3), stopwatch.Read());
    }
}
