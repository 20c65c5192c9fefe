using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.History;

/// <summary>
/// Moments as people say them: <c>02:00</c>, <c>yesterday 22:00</c>, <c>2h ago</c>, <c>2026-12-19 03:12</c>, in the
/// time zone of the user.
/// </summary>
internal sealed partial class MomentText(TimeProvider time)
{
    /// <summary>What a message says that is expected.</summary>
    public const string Expected =
        "a time such as 02:00, 2026-12-19 03:12 or yesterday 22:00, or an age such as 90m, 2h ago or 3 days ago";

    private static readonly string[] Clock = ["H:mm", "H:mm:ss"];

    private static readonly string[] Full =
    [
        "yyyy-MM-dd", "yyyy-MM-dd HH:mm", "yyyy-MM-dd HH:mm:ss", "yyyy-MM-dd HH:mm:ss.FFFFFFF",
        "yyyy-MM-ddTHH:mm", "yyyy-MM-ddTHH:mm:ss.FFFFFFF",
    ];

    private static readonly string[] WithZone =
        [
            "yyyy-MM-dd HH:mm:ss.FFFFFFFzzz", "yyyy-MM-dd HH:mm:ss.FFFFFFFzz", "yyyy-MM-dd HH:mm:ssZ",
            "yyyy-MM-ddTHH:mm:ss.FFFFFFFK", "yyyy-MM-ddTHH:mm:ssK",
        ];

    // Not before a moment is read: each command line passes here, and the time zone is a file.
    private readonly Lazy<DateTimeOffset> _now = new(time.GetLocalNow);

    /// <summary>
    /// Returns a command line in which a moment of several words, written without quotes, is one argument.
    /// </summary>
    public List<string> JoinWords(IReadOnlyList<string> arguments)
    {
        const int WordsMax = 3;
        var joined = arguments.ToList();
        for (var at = 1; at < joined.Count; at++)
        {
            var most = joined[at - 1] is "--since" or "--until" or "--at" ? Math.Min(WordsMax, joined.Count - at) : 0;
            var words = Enumerable.Range(1, most)
                .LastOrDefault(count => TryRead(string.Join(' ', joined.GetRange(at, count)), null) is not null);
            if (words > 1)
            {
                joined[at] = string.Join(' ', joined.GetRange(at, words));
                joined.RemoveRange(at + 1, words - 1);
            }
        }

        return joined;
    }

    /// <summary>Reads the value of an option.</summary>
    /// <param name="option">Its name, for the message.</param>
    /// <param name="text">The value.</param>
    /// <param name="after">A time of day is the first after this moment; null: the last that has passed.</param>
    /// <exception cref="CommandFailure">It is no moment.</exception>
    public DateTimeOffset Read(string option, string text, DateTimeOffset? after = null) =>
        TryRead(text.Trim(), after) ?? throw CommandFailure.Usage(option, text, Expected);

    private DateTimeOffset? TryRead(string text, DateTimeOffset? after)
    {
        const DateTimeStyles Style = DateTimeStyles.None;
        var culture = CultureInfo.InvariantCulture;
        if (text.ToLowerInvariant()
            .Split(' ', 2, StringSplitOptions.TrimEntries) is [("today" or "yesterday") and var day, .. var rest])
        {
            return DateTime.TryParseExact(rest.FirstOrDefault("0:00"), Clock, culture, Style, out var then)
                ? Local(_now.Value.Date.AddDays(day == "today" ? 0 : -1) + then.TimeOfDay)
                : null;
        }

        if (DateTime.TryParseExact(text, Clock, culture, Style, out var clock))
        {
            return AtClock(clock.TimeOfDay, after);
        }

        if (DateTimeOffset.TryParseExact(text, WithZone, culture, Style, out var moment))
        {
            return moment;
        }

        if (DateTime.TryParseExact(text, Full, culture, Style, out var local))
        {
            return Local(local);
        }

        return text == "now" ? _now.Value : AgoOf(text) is { Ticks: > 0, TotalDays: < 10_000 } ago ? _now.Value - ago
            : null;
    }

    private static TimeSpan? AgoOf(string text)
    {
        if (Amount().Match(text) is not { Success: true } amount)
        {
            return DurationText.TryParse(
                text.EndsWith(" ago", StringComparison.Ordinal) ? text[..^" ago".Length] : text, out var ago)
                ? ago
                : null;
        }

        var unit = char.ToLowerInvariant(amount.Groups["unit"].Value[0]) switch
        {
            's' => TimeSpan.FromSeconds(1),
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            'd' => TimeSpan.FromDays(1),
            _ => TimeSpan.FromDays(7),
        };
        return unit * (amount.Groups["count"].Success
            ? int.Parse(amount.Groups["count"].Value, CultureInfo.InvariantCulture)
            : 1);
    }

    [GeneratedRegex(
        @"^(?:(?<count>[0-9]{1,6}) *|an? +)(?<unit>[smhdw]|(?:sec|second|min|minute|hr|hour|day|week)s?)(?: +ago)?\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex Amount();

    private DateTimeOffset AtClock(TimeSpan clock, DateTimeOffset? after)
    {
        if (after is { } first)
        {
            var day = TimeZoneInfo.ConvertTime(first, time.LocalTimeZone).Date;
            return Local(day + clock) is var then && then > first ? then : Local(day.AddDays(1) + clock);
        }

        return Local(_now.Value.Date + clock) is var today && today <= _now.Value
            ? today
            : Local(_now.Value.Date.AddDays(-1) + clock);
    }

    private DateTimeOffset Local(DateTime moment) => new(moment, time.LocalTimeZone.GetUtcOffset(moment));
}
