using Microkernel.Api.StatusReporting;

namespace Microkernel.Core.Tests.HostHealth;

public class ClockOffsetTests
{
    private static readonly DateTimeOffset Now = new(2026, 11, 21, 14, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("Sat, 21 Nov 2026 14:00:00 GMT", 0)]
    [InlineData("Sat, 21 Nov 2026 13:59:52 GMT", 0)]
    [InlineData("Sat, 21 Nov 2026 16:00:03 GMT", 7200)]
    [InlineData("Sat, 21 Nov 2026 11:59:58 GMT", -7200)]
    [InlineData("yesterday", 0)]
    [InlineData(null, 0)]
    public void Of_DateOfAnAnswer_IsTheDifferenceInTensOfSeconds(string? date, long expected) =>
        Assert.Equal(expected, ClockOffset.Of(date, Now));
}
