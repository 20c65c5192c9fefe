using System.Globalization;
using System.Text.RegularExpressions;

namespace Microkernel.Model;

/// <summary>The recurring time in which the drill may switch a service over, as "first Sun 02:00-04:00".</summary>
public sealed partial class SwitchoverWindow
{
    /// <summary>The annotation of a Resource or Group that has its window.</summary>
    public const string Annotation = "drill/switchover";

    /// <summary>What a window looks like, for messages.</summary>
    public const string Expected =
        "days and at least 5 minutes, in UTC or in a time zone that the host knows, such as 'daily 02:00-03:00', 'Sat,Sun 22:00-02:00' or 'first Sun 02:00-04:00 Europe/Berlin'";

    private static readonly string[] Weeks = ["first", "second", "third", "fourth"];

    private readonly string _days;
    private readonly int _week;
    private readonly TimeOnly _from;
    private readonly TimeSpan _length;
    private readonly TimeZoneInfo _zone;

    private SwitchoverWindow(GroupCollection parts, TimeZoneInfo zone)
    {
        _days = parts["days"].Value;
        _week = Array.IndexOf(Weeks, parts["week"].Value);
        _from = TimeOnly.Parse(parts["from"].Value, CultureInfo.InvariantCulture);
        _length = TimeOnly.Parse(parts["to"].Value, CultureInfo.InvariantCulture) - _from;
        _zone = zone;
    }

    /// <summary>Reads a window; null if the text is none.</summary>
    public static SwitchoverWindow? Parse(string text)
    {
        var parts = Form().Match(text).Groups;
        var zone = TimeZoneInfo.Utc;
        if (!parts[0].Success
            || (parts["zone"].Success && !TimeZoneInfo.TryFindSystemTimeZoneById(parts["zone"].Value, out zone)))
        {
            return null;
        }

        var window = new SwitchoverWindow(parts, zone);
        return window._length >= TimeSpan.FromMinutes(5) ? window : null;
    }

    /// <summary>Returns when the window that is open at a time began and will end; null if it is closed.</summary>
    public (DateTimeOffset Start, DateTimeOffset End)? At(DateTimeOffset now)
    {
        var local = TimeZoneInfo.ConvertTime(now, _zone).DateTime;
        var start = local - (TimeOnly.FromDateTime(local) - _from);
        var isDay = _days == "daily" || _days.Contains($"{start.DayOfWeek}"[..3], StringComparison.Ordinal);
        var opened = InZone(start);
        var closes = InZone(start + _length);
        return isDay && (_week < 0 || (start.Day - 1) / 7 == _week) && opened <= now && now < closes
            ? (opened, closes)
            : null;
    }

    private DateTimeOffset InZone(DateTime local) => new(local, _zone.GetUtcOffset(local));

    [GeneratedRegex(
        @"^((?<days>daily)|((?<week>first|second|third|fourth) )?(?<days>((Mon|Tue|Wed|Thu|Fri|Sat|Sun)\b,?)+)) (?<from>([01][0-9]|2[0-3]):[0-5][0-9])-(?<to>([01][0-9]|2[0-3]):[0-5][0-9])( (?<zone>\w[\w/+-]*))?\z")]
    private static partial Regex Form();
}
