using System.Globalization;

namespace Microkernel.Backups;

/// <summary>Which backups stay. A day, week or month is one of UTC, and counts only if it has a backup. Pure.</summary>
/// <param name="Last">So many of the newest stay.</param>
/// <param name="Days">The last one of each of so many days stays too.</param>
/// <param name="Weeks">The same for weeks, which begin on Monday.</param>
/// <param name="Months">The same for months.</param>
public sealed record KeepPolicy(int Last, int Days = 0, int Weeks = 0, int Months = 0)
{
    /// <summary>Reads what <see cref="ToString"/> has written; null for anything else.</summary>
    public static KeepPolicy? Parse(string? text) =>
        text?.Split('+').Select(one => int.TryParse(one, out var count) ? count : -1).ToArray()
            is [> 0 and var last, >= 0 and var days, >= 0 and var weeks, >= 0 and var months]
            ? new(last, days, weeks, months)
            : null;

    /// <summary>Returns those that stay for a day, a week or a month.</summary>
    public IReadOnlySet<DateTime> Milestones(IEnumerable<DateTime> times)
    {
        var newestFirst = times.OrderDescending().ToList();
        return newestFirst.DistinctBy(time => time.Date).Take(Days)
            .Concat(newestFirst.DistinctBy(time => (ISOWeek.GetYear(time), ISOWeek.GetWeekOfYear(time))).Take(Weeks))
            .Concat(newestFirst.DistinctBy(time => (time.Year, time.Month)).Take(Months))
            .ToHashSet();
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Last}+{Days}+{Weeks}+{Months}";
}
