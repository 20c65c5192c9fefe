using System.Globalization;

namespace Microkernel.Api.StatusReporting;

/// <summary>How far another host's clock is from this one's, as its answers show.</summary>
internal static class ClockOffset
{
    /// <summary>An answer takes up to 2 s, and its date has whole seconds.</summary>
    private const long SecondsMin = 10;

    /// <summary>Returns seconds, above 0 when the other clock is ahead, rounded to tens; 0 where both agree.</summary>
    /// <param name="date">The header "date" of an answer; null where it has none.</param>
    /// <param name="now">This host's time.</param>
    public static long Of(string? date, DateTimeOffset now)
    {
        if (!DateTimeOffset.TryParseExact(
            date, "r", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var there))
        {
            return 0;
        }

        var seconds = (long)(there - now).TotalSeconds;
        return Math.Abs(seconds) < SecondsMin ? 0 : seconds / SecondsMin * SecondsMin;
    }
}
