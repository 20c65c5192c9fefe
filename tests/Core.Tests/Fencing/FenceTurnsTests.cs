using Microkernel.Kernel.Fencing;

namespace Microkernel.Core.Tests.Fencing;

public sealed class FenceTurnsTests
{
    private static readonly FenceTurns Second =
        new(Seconds(23), Seconds(46), Slack: Seconds(2), Sending: Seconds(10), IsIdle: false, OthersEnd: Seconds(46));

    [Theory]
    [InlineData(0, 23)]
    [InlineData(23, 0)]
    [InlineData(25, 0)]
    [InlineData(26, 43)]
    [InlineData(46, 23)]
    [InlineData(72, 43)]
    public void Wait_AfterAnyTime_EndsAtTheBeginningOfAnOwnTurn(int elapsed, int wait) =>
        Assert.Equal(Seconds(wait), Second.Next(Second.Usual, Seconds(elapsed)).Wait);

    [Fact]
    public void Wait_OfANodeThatBeginsLate_SkipsToItsOwnTurnAfterTheOthers() =>
        Assert.Equal(Seconds(69), Second.Next(Second.OthersEnd, TimeSpan.Zero).Wait);

    [Fact]
    public void Agents_ThatBeginLate_EndWhenPunctualOnesWould() =>
        Assert.Equal(Seconds(8), Second.Next(Second.Usual, Seconds(25)).UntilAgentsEnd);

    private static TimeSpan Seconds(int count) => TimeSpan.FromSeconds(count);
}
