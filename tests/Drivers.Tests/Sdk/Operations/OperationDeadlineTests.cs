using Microkernel.Driver;

namespace Microkernel.Driver.Tests.Operations;

public sealed class OperationDeadlineTests
{
    [Fact]
    public async Task Host_StandsStillForLongerThanTheTimeout_TheOperationLosesOneSecond()
    {
        var time = new ManualTime();
        await using var deadline = new OperationDeadline(TimeSpan.FromSeconds(2.5), time);

        time.Advance(TimeSpan.FromMinutes(1));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(deadline.Token.IsCancellationRequested);

        time.Advance(TimeSpan.FromSeconds(0.5));
        Assert.True(deadline.Token.IsCancellationRequested);
    }
}
