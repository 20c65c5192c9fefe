using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Decides when a restore is tested and a standby copy refreshed, and what is reported. Pure.</summary>
internal static class RestorePolicy
{
    /// <summary>Between two looks for a newer backup, and two attempts to copy it.</summary>
    public static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>A guest without a good backup has nothing to test, which its backups report.</summary>
    public static bool IsTestDue(GuestSpec guest, Guest listed, DateTimeOffset now) =>
        guest.RestoreTestInterval is { } interval && (listed.LastBackup ?? listed.CopyTime) is not null
        && listed.RestoreTest switch
        {
            null => true,
            { Running: true } => false,
            { Failure: [_, ..] } failed => AgeOf(failed, now) >= (interval < Day ? interval : Day),
            var passed => AgeOf(passed, now) >= interval,
        };

    /// <summary>One of each kind runs at a time. A test may wait days for a lost host, and stops no refresh.</summary>
    public static bool IsBusy(JobSpec job, IEnumerable<Guest> all) =>
        all.Any(guest => (job.TestRestore is null ? guest.Refresh : guest.RestoreTest)?.Running == true);

    /// <param name="listed">A standby copy.</param>
    /// <param name="newest">Of the backups that it follows; null if this host cannot read any.</param>
    /// <param name="now">The time.</param>
    public static bool IsRefreshDue(Guest listed, GuestBackup? newest, DateTimeOffset now) =>
        (listed.Refresh is null || AgeOf(listed.Refresh, now) >= RefreshInterval)
        && (newest is null || listed.Refresh is { Failure: [_, ..] } || newest.Time > listed.CopyTime);

    public static ResourceProblem? ProblemOf(GuestSpec guest, Guest listed, DateTimeOffset now) => listed switch
    {
        { Refresh: { Failure: [_, ..] reason } job } => Standby(
            guest, $"cannot be refreshed: {reason.TrimEnd('.')}",
            $"See 'mkctl job watch {job.Id}'. Then: mkctl vm refresh {listed.Name}"),
        { CopyTime: { } time } when IsStale(guest, time.ToDateTimeOffset(), now) => Standby(
            guest, $"is from {time.ToDateTime():u}", "Check that the other cluster still backs the guest up."),
        { RestoreTest: { Failure: [_, ..] reason } job } when guest.RestoreTestInterval is not null => new(
            "MK-GUEST-RESTORE", $"No restore of {guest.Name} was proven: {reason.TrimEnd('.')}.",
            $"See 'mkctl job watch {job.Id}'. Then: mkctl vm test-restore {listed.Name}"),
        _ => null,
    };

    /// <summary>It has the schedule of its original. A backup and its copy may take hours.</summary>
    private static bool IsStale(GuestSpec guest, DateTimeOffset copied, DateTimeOffset now) =>
        now - copied > (guest.Backups?.Interval ?? Day) + Day;

    private static ResourceProblem Standby(GuestSpec guest, string flaw, string remedy) =>
        new("MK-GUEST-STANDBY", $"The standby copy of {guest.Name} {flaw}.", remedy);

    /// <summary>A start in the future comes from a wrong clock, and must not put the next one off.</summary>
    private static TimeSpan AgeOf(GuestJobRun job, DateTimeOffset now) =>
        (now - job.Started.ToDateTimeOffset()).Duration();
}
