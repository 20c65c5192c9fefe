using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Backups;

/// <summary>Where and when a guest or a volume is backed up. Pure.</summary>
/// <param name="Place">A directory, or a repository's name with a colon.</param>
/// <param name="Interval">Between two backups.</param>
/// <param name="At">A time of day, in UTC, from which the intervals are counted.</param>
/// <param name="Keep">Which complete backups stay.</param>
internal sealed record BackupSchedule(string Place, TimeSpan Interval, TimeOnly At, KeepPolicy Keep)
{
    private const int CountMax = 1000;

    private static readonly string[] Details =
        ["backup-interval", "backup-at", "backup-keep", "backup-keep-days", "backup-keep-weeks", "backup-keep-months"];

    /// <summary>The descriptions of its parameters, for an agent's catalogue.</summary>
    public static IEnumerable<Parameter> Parameters =>
    [
        Live("backup-directory", "An existing directory on both hosts, for scheduled backups."),
        Live("backup-repository", "Name of a restic:repository for them, instead of a directory."),
        Live("backup-interval", "Time between two backups. Default: 1d."),
        Live("backup-at", "Time of day, in UTC, from which the intervals count. Default: 02:00."),
        Live("backup-keep", "How many of the newest good backups are kept. Default: 7."),
        Live("backup-keep-days", "For how many days the last backup of each is kept too."),
        Live("backup-keep-weeks", "The same for weeks."),
        Live("backup-keep-months", "The same for months."),
        new(Live("backup-compress", "Whether a directory's images are compressed.")) { Type = ParameterType.Boolean },
    ];

    /// <summary>Returns null if the parameters ask for none.</summary>
    /// <exception cref="AgentArgumentException">A parameter is malformed.</exception>
    public static BackupSchedule? Read(ParameterReader reader)
    {
        var interval = reader.Duration("backup-interval", TimeSpan.FromMinutes(1), TimeSpan.FromDays(366));
        var keep = new KeepPolicy(
            (int)(reader.Number("backup-keep", 1, CountMax) ?? 7),
            CountOf("days"), CountOf("weeks"), CountOf("months"));
        if (!TimeOnly.TryParseExact(reader.Text("backup-at") ?? "2:00", "H:mm", out var at))
        {
            throw reader.Wrong("backup-at", "a time of day in UTC, such as 02:00");
        }

        if (PlaceIn(reader) is { } place)
        {
            return new(place, interval ?? TimeSpan.FromDays(1), at, keep);
        }

        return Details.All(name => reader.Text(name) is null)
            ? null
            : throw reader.Wrong("backup-directory", "a directory or backup-repository, as backups are scheduled");

        int CountOf(string periods) => (int)(reader.Number($"backup-keep-{periods}", 0, CountMax) ?? 0);
    }

    /// <summary>Returns the first scheduled time after a backup.</summary>
    public DateTimeOffset NextAfter(DateTimeOffset last) =>
        last.AddTicks(Interval.Ticks - ((last.UtcTicks - At.Ticks) % Interval.Ticks));

    /// <summary>Whether a backup is so late that it counts as missed, although no attempt has failed.</summary>
    public bool IsMissed(DateTimeOffset due, DateTimeOffset now) =>
        (now - due).TotalMinutes > Math.Clamp(Interval.TotalMinutes, 2, 12 * 60);

    private static Parameter Live(string name, string summary) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary, Reloadable = true };

    private static string? PlaceIn(ParameterReader reader) =>
        (reader.Text("backup-directory"), reader.Text("backup-repository")) switch
        {
            (not (null or ['/', ..]), _) => throw reader.Wrong("backup-directory", "an absolute path"),
            (var directory, null) => directory,
            (null, { } name) when RepositoryPath.Parse($"{name}:") is { Steps: [] } repository => $"{repository}",
            (null, _) => throw reader.Wrong("backup-repository", "the name of a repository's resource"),
            _ => throw reader.Wrong("backup-directory", "no value, since backup-repository is given"),
        };
}
