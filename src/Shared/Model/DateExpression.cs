using System.Globalization;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Evaluates a date expression for a point in time.</summary>
public static class DateExpression
{
    /// <summary>Tells whether a test holds.</summary>
    /// <param name="test">The test.</param>
    /// <param name="now">The time.</param>
    /// <param name="changesAt">Told when that may be other than now.</param>
    public static bool Holds(DateTest test, DateTimeOffset now, Action<DateTimeOffset?> changesAt)
    {
        var (start, end) = (test.Start?.ToDateTimeOffset(), test.End?.ToDateTimeOffset());
        changesAt(start);
        changesAt(end?.AddTicks(1));
        if (now < start || now > end)
        {
            return false;
        }

        if (test.Parts is not { } parts)
        {
            return true;
        }

        // Nothing that is said in parts changes within a minute, unless seconds are said.
        var step = TimeSpan.FromSeconds(parts.Seconds.Length > 0 ? 1 : 60).Ticks;
        changesAt(new DateTimeOffset(((now.UtcTicks / step) + 1) * step, TimeSpan.Zero));
        return Holds(parts, now.UtcDateTime);
    }

    private static bool Holds(DateParts parts, DateTime now)
    {
        var weekDay = now.DayOfWeek == DayOfWeek.Sunday ? 7 : (int)now.DayOfWeek;
        return In(parts.Seconds, now.Second) && In(parts.Minutes, now.Minute) && In(parts.Hours, now.Hour)
            && In(parts.MonthDays, now.Day) && In(parts.WeekDays, weekDay) && In(parts.YearDays, now.DayOfYear)
            && In(parts.Months, now.Month) && In(parts.Weeks, ISOWeek.GetWeekOfYear(now))
            && In(parts.Years, now.Year) && In(parts.WeekYears, ISOWeek.GetYear(now));
    }

    private static bool In(string range, int number) => range.Length == 0
        || (NumberRange.TryParse(range, 0, int.MaxValue, out var parsed) && parsed.Contains(number));
}
