using Microkernel.Driver;

namespace Microkernel.Driver.Tests.Operations;

public sealed class OperationDeadlineTests
{
    [Fact]
    public async Task Host_StandsStillForLongerThanTheTimeout_TheOperationLosesOneSecond()
    {
        var time = new ManualTime();
        await using var deadline = new OperationDeadline(TimeSpan.FromSeconds(2.5), () => false, time);

        time.Advance(TimeSpan.FromMinutes(1));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(deadline.Token.IsCancellationRequested);
        Assert.True(deadline.IsStretched);

        time.Advance(TimeSpan.FromSeconds(0.5));
        Assert.True(deadline.Token.IsCancellationRequested);
    }

    [Fact]
    public async Task Agent_IsMissedByEveryThirdLook_StillHasTenTimeouts()
    {
        var time = new ManualTime();
        var looks = 0;
        await using var deadline = new OperationDeadline(TimeSpan.FromSeconds(20), () => ++looks % 3 != 0, time);

        while (!deadline.Token.IsCancellationRequested)
        {
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(200, time.Now.TotalSeconds);
    }

    [Theory]
    [InlineData(0, 20)]
    [InlineData(15, 38)]
    [InlineData(1000, 200)]
    public async Task Agent_WaitsForAProcessor_ThatTimeDoesNotCountUpToTenTimeouts(int starvedSeconds, int expected)
    {
        var time = new ManualTime();
        await using var deadline = new OperationDeadline(TimeSpan.FromSeconds(20), () => starvedSeconds-- > 0, time);

        while (!deadline.Token.IsCancellationRequested)
        {
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(expected, time.Now.TotalSeconds);
        Assert.False(deadline.IsStretched);
    }
}
