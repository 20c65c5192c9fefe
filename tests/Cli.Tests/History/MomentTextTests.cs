using System.Globalization;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;

namespace Microkernel.Cli.Tests.History;

public class MomentTextTests
{
    private static readonly ManualTime NineOClock = new()
    {
        Wall = new(2026, 12, 19, 8, 0, 0, TimeSpan.Zero),
        Zone = TimeZoneInfo.CreateCustomTimeZone("test", TimeSpan.FromHours(1), null, null),
    };

    [Theory]
    [InlineData("02:00", "2026-12-19T02:00:00+01:00")]
    [InlineData("23:30", "2026-12-18T23:30:00+01:00")]
    [InlineData("yesterday", "2026-12-18T00:00:00+01:00")]
    [InlineData("today", "2026-12-19T00:00:00+01:00")]
    [InlineData("2h", "2026-12-19T07:00:00+01:00")]
    [InlineData("2h ago", "2026-12-19T07:00:00+01:00")]
    [InlineData("1 hour ago", "2026-12-19T08:00:00+01:00")]
    [InlineData("an hour ago", "2026-12-19T08:00:00+01:00")]
    [InlineData("1h30m ago", "2026-12-19T07:30:00+01:00")]
    [InlineData("10 minutes ago", "2026-12-19T08:50:00+01:00")]
    [InlineData("2 weeks ago", "2026-12-05T09:00:00+01:00")]
    [InlineData("yesterday 22:00", "2026-12-18T22:00:00+01:00")]
    [InlineData("today 7:05", "2026-12-19T07:05:00+01:00")]
    [InlineData("3d", "2026-12-16T09:00:00+01:00")]
    [InlineData("2026-12-19 03:12", "2026-12-19T03:12:00+01:00")]
    [InlineData("2026-07-01 03:12", "2026-07-01T03:12:00+01:00")]
    [InlineData("2026-12-19 03:12:04.123+01:00", "2026-12-19T03:12:04.123+01:00")]
    [InlineData("2026-12-19 02:12:04.123456+00", "2026-12-19T03:12:04.123456+01:00")]
    [InlineData("2026-12-19 02:12:04Z", "2026-12-19T03:12:04+01:00")]
    [InlineData("2026-12-19T02:12:00Z", "2026-12-19T03:12:00+01:00")]
    public void Read_AtNineInTheMorning_IsThatMoment(string text, string expected) => Assert.Equal(
        DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture), new MomentText(NineOClock).Read("--since", text));

    [Theory]
    [InlineData("04:00", "2026-12-19T04:00:00+01:00")]
    [InlineData("02:00", "2026-12-20T02:00:00+01:00")]
    public void Read_TimeOfDayAfterAnother_IsTheFirstAfterIt(string text, string expected) => Assert.Equal(
        DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture),
        new MomentText(NineOClock).Read(
            "--until", text, after: DateTimeOffset.Parse("2026-12-19T02:00:00+01:00", CultureInfo.InvariantCulture)));

    [Theory]
    [InlineData("history --since 2h ago", "history|--since|2h ago")]
    [InlineData("logs --since 1 hour ago web", "logs|--since|1 hour ago|web")]
    [InlineData(
        "history --since yesterday 22:00 --until 2026-12-19 03:12",
        "history|--since|yesterday 22:00|--until|2026-12-19 03:12")]
    [InlineData("logs --since 2h web", "logs|--since|2h|web")]
    [InlineData("logs web --since", "logs|web|--since")]
    public void JoinWords_MomentWithoutQuotes_IsOneArgument(string line, string expected) =>
        Assert.Equal(expected.Split('|'), new MomentText(NineOClock).JoinWords(line.Split(' ')));

    [Theory]
    [InlineData("")]
    [InlineData("last night")]
    [InlineData("yesterday evening")]
    [InlineData("2 months ago")]
    [InlineData("25:00")]
    [InlineData("-2h")]
    [InlineData("99999999d")]
    public void Read_SomethingElse_SaysWhatIsExpected(string text) => Assert.Contains(
        "expected a time such as 02:00",
        Assert.Throws<CommandFailure>(() => new MomentText(NineOClock).Read("--since", text)).Message,
        StringComparison.Ordinal);
}
