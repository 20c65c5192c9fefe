using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Reads the record of downtime that the notify sidecar keeps. Pure.</summary>
public static class Ledgers
{
    /// <summary>How often the sidecar records that it observes the cluster, if nothing else happens.</summary>
    public static readonly TimeSpan ObservationInterval = TimeSpan.FromMinutes(5);

    /// <summary>Returns the time up to now in which nobody has observed the cluster; null if there is none.</summary>
    public static Downtime? GapUntil(this Ledger ledger, Timestamp now) =>
        (now - ledger.Observed).ToTimeSpan() > ObservationInterval + TimeSpan.FromMinutes(1)
            ? new() { Kind = DowntimeKind.Unknown, Since = ledger.Observed, Until = now, Cause = "it has no record" }
            : null;

    /// <summary>Counts a downtime that has ended.</summary>
    public static void Add(this ServiceAccount account, DowntimeKind kind, Duration length)
    {
        var sum = account.Ended(kind).ToDuration() + length;
        _ = kind switch
        {
            DowntimeKind.Planned => account.Planned = sum,
            DowntimeKind.Unplanned => account.Unplanned = sum,
            _ => account.Unknown = sum,
        };
    }

    /// <summary>Returns all downtime of a kind so far, with the one that is open.</summary>
    public static TimeSpan Total(this ServiceAccount account, DowntimeKind kind, Timestamp now) =>
        account.Ended(kind)
        + (account.Open?.Kind == kind && account.Open.Since < now ? (now - account.Open.Since).ToTimeSpan() : default);

    private static TimeSpan Ended(this ServiceAccount account, DowntimeKind kind) => (kind switch
    {
        DowntimeKind.Planned => account.Planned,
        DowntimeKind.Unplanned => account.Unplanned,
        _ => account.Unknown,
    })?.ToTimeSpan() ?? default;
}
