using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Where and when a guest is backed up. Pure.</summary>
/// <param name="Directory">It must exist, so that nothing is written beneath a file system that is not mounted.</param>
/// <param name="Interval">Between two backups.</param>
/// <param name="At">A time of day, in UTC, from which the intervals are counted.</param>
/// <param name="Keep">How many complete backups stay.</param>
internal sealed record BackupSchedule(string Directory, TimeSpan Interval, TimeOnly At, int Keep)
{
    /// <summary>Returns null for a guest that has none.</summary>
    /// <exception cref="AgentArgumentException">A parameter is malformed.</exception>
    public static BackupSchedule? Read(ParameterReader reader)
    {
        var interval = reader.Duration("backup-interval", TimeSpan.FromMinutes(1), TimeSpan.FromDays(366));
        var keep = reader.Number("backup-keep", 1, 1000);
        if (!TimeOnly.TryParseExact(reader.Text("backup-at") ?? "2:00", "H:mm", out var at))
        {
            throw reader.Wrong("backup-at", "a time of day in UTC, such as 02:00");
        }

        if (GuestSpec.PathIn(reader, "backup-directory") is { } directory)
        {
            return new(directory, interval ?? TimeSpan.FromDays(1), at, (int)(keep ?? 7));
        }

        return interval is null && keep is null && reader.Text("backup-at") is null
            ? null
            : throw reader.Wrong("backup-directory", "a directory, as other backup parameters are given");
    }

    /// <summary>Returns the first scheduled time after a backup.</summary>
    public DateTimeOffset NextAfter(DateTimeOffset last) =>
        last.AddTicks(Interval.Ticks - ((last.UtcTicks - At.Ticks) % Interval.Ticks));

    /// <summary>Whether a backup is so late that it counts as missed, although no attempt has failed.</summary>
    public bool IsMissed(DateTimeOffset due, DateTimeOffset now) =>
        (now - due).TotalMinutes > Math.Clamp(Interval.TotalMinutes, 2, 12 * 60);
}
