using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Sources;
using Microkernel.V1;

namespace Microkernel.Import.Cib;

/// <summary>date_expression, with date_spec and duration.</summary>
internal static class CibDates
{
    private const int UnitsMax = 1_000_000;

    /// <summary>Reads a date_expression; null when one of its times is none.</summary>
    public static DateTest? Test(SourceElement element)
    {
        var test = new DateTest();
        var operation = element.Take("operation") ?? "in_range";
        var (start, end) = (element.Take("start"), element.Take("end"));
        if ((operation is "gt" or "in_range" && start is not null && (test.Start = Instant(start)) is null)
            || (operation is "lt" or "in_range" && end is not null && (test.End = Instant(end)) is null))
        {
            return null;
        }

        foreach (var duration in element.TakeChildren("duration").ToList())
        {
            NvPairs.Ignore(duration, "id");
            test.End = test.Start is { } from ? After(from, duration) : null;
        }

        foreach (var spec in element.TakeChildren("date_spec").ToList())
        {
            NvPairs.Ignore(spec, "id");
            test.Parts = Parts(spec);
        }

        return test;
    }

    // What is not known stays unread, and is reported as left over.
    private static DateParts Parts(SourceElement element)
    {
        var parts = new DateParts();
        Set("seconds", v => parts.Seconds = v);
        Set("minutes", v => parts.Minutes = v);
        Set("hours", v => parts.Hours = v);
        Set("monthdays", v => parts.MonthDays = v);
        Set("weekdays", v => parts.WeekDays = v);
        Set("yeardays", v => parts.YearDays = v);
        Set("months", v => parts.Months = v);
        Set("weeks", v => parts.Weeks = v);
        Set("years", v => parts.Years = v);
        Set("weekyears", v => parts.WeekYears = v);
        return parts;

        void Set(string attribute, Action<string> set)
        {
            if (element.Take(attribute) is { Length: > 0 } value)
            {
                set(value);
            }
        }
    }

    // Returns null where it is beyond all times.
    private static Timestamp? After(Timestamp start, SourceElement duration)
    {
        try
        {
            var time = start.ToDateTimeOffset()
                .AddYears(Number("years")).AddMonths(Number("months")).AddDays(7 * Number("weeks"))
                .AddDays(Number("days")).AddHours(Number("hours")).AddMinutes(Number("minutes"))
                .AddSeconds(Number("seconds"));
            return Timestamp.FromDateTimeOffset(time);
        }
        catch (ArgumentOutOfRangeException)
        {
            return null;
        }

        int Number(string attribute) => int.TryParse(
            duration.Take(attribute), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var n)
            ? Math.Clamp(n, -UnitsMax, UnitsMax) : 0;
    }

    private static Timestamp? Instant(string text) => DateTimeOffset.TryParse(
        text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
        out var time)
        ? Timestamp.FromDateTimeOffset(time) : null;
}
