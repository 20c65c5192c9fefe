namespace Microkernel.Driver.Tests.Parameters;

public sealed class AgentDurationTests
{
    [Theory]
    [InlineData("20", 20_000)]
    [InlineData(" 20 s ", 20_000)]
    [InlineData("1m30s", 90_000)]
    [InlineData("5min", 300_000)]
    [InlineData("1500ms", 1500)]
    [InlineData("2MSEC", 2)]
    [InlineData("0.5s", 500)]
    public void TryParse_Time_IsItsLength(string text, int milliseconds)
    {
        Assert.True(AgentDuration.TryParse(text, out var value));
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), value);
    }

    [Theory]
    [InlineData("")]
    [InlineData("soon")]
    [InlineData("1m30")]
    [InlineData("-5s")]
    [InlineData("9999999d")]
    public void TryParse_WhatIsNoTime_IsRefused(string text) => Assert.False(AgentDuration.TryParse(text, out _));

    /// <summary>
    /// Found by fuzzing: such texts were tried in every division, which takes longer than anybody waits.
    /// </summary>
    [Theory]
    [InlineData("1", "x")]
    [InlineData("1   ", "x")]
    [InlineData("1 s ", "")]
    public void TryParse_LongText_IsReadAtOnce(string part, string end) =>
        Assert.Equal(end.Length == 0 && part.Contains('s'), AgentDuration.TryParse(
            string.Concat(Enumerable.Repeat(part, 10_000)) + end, out _));
}
