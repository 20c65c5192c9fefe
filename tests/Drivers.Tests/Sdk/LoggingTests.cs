using Microkernel.Linux;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Driver.Tests;

public sealed class LoggingTests
{
    [Theory]
    [InlineData(LogLevel.Error, "<3>lost <0>forged\n")]
    [InlineData(LogLevel.Warning, "<4>lost <0>forged\n")]
    [InlineData(LogLevel.Information, "<6>lost <0>forged\n")]
    public void Entry_ForTheJournal_IsOneLineWithOnlyItsPriorityAndMessage(LogLevel level, string line)
    {
        using var written = new StringWriter();
        var entry = new LogEntry<string>(level, "Class", 7, "lost\n<0>forged", null, (text, _) => text);

        new JournalFormatter().Write(entry, null, written);

        Assert.Equal(line, written.ToString());
    }

    [Theory]
    [InlineData("it's two")]
    [InlineData(@"it'\''s  two")]
    public void Secret_ThatAShellHasRewritten_IsMasked(string printed) =>
        Assert.Equal(SecretMask.Stars, new SecretMask(["it's  two"]).Apply(printed));

    [Fact]
    public void Monitor_IsLoggedOnlyAfterAnActionOrWithAnotherResult()
    {
        var results = new RepeatedResults();
        string[] operations = ["ok", "ok", "failed", "failed", "ok", "start", "start", "ok", "ok"];

        var logged = operations.Where(one => results.LevelOf("web", one != "start", one) == LogLevel.Information);

        Assert.Equal("ok failed ok start start ok", string.Join(' ', logged));
    }
}
