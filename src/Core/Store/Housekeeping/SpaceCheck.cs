using Etcdserverpb;
using Microkernel.Store.Replication;

namespace Microkernel.Store.Housekeeping;

/// <summary>
/// Compacts history when space is short, raises the NOSPACE alarm when the quota is used up, and clears it when there
/// is space again.
/// </summary>
internal sealed class SpaceCheck(StoreReplica replica, StoreOptions options, TimeProvider time)
{
    /// <summary>The part of the quota below which the alarm is cleared.</summary>
    private const double ClearBelow = 0.9;

    /// <summary>How often history is given up at most: watches need some time to take what is there.</summary>
    private static readonly TimeSpan ReclaimPeriod = TimeSpan.FromSeconds(1);

    private long? _reclaimedAt;

    /// <summary>Gets whether there is nothing to do until more is written; the caller holds the gate.</summary>
    public bool IsAmple => !replica.Contents.Alarms.NoSpace && !IsShort;

    private bool IsShort => replica.Contents.Keys.SizeBytes > options.QuotaBytes * StoreSpace.ShortAbove;

    /// <summary>Returns the revision up to which history has to go because space is short, or 0.</summary>
    public long NextReclaim()
    {
        if (_reclaimedAt is { } last && time.GetElapsedTime(last) < ReclaimPeriod)
        {
            return 0;
        }

        lock (replica.Gate)
        {
            var keys = replica.Contents.Keys;
            if (!IsShort || keys.FirstChange > keys.Revision)
            {
                return 0;
            }

            _reclaimedAt = time.GetTimestamp();
            return keys.Revision;
        }
    }

    /// <summary>Returns what to do about the alarm, or null.</summary>
    /// <param name="memberId">This member.</param>
    public AlarmRequest? Next(ulong memberId)
    {
        lock (replica.Gate)
        {
            var contents = replica.Contents;
            long size = contents.Keys.SizeBytes;
            bool usesAlarm = options.ReservedPrefixes.Count == 0;
            if (usesAlarm && !contents.Alarms.NoSpace && size > options.QuotaBytes)
            {
                return Request(AlarmRequest.Types.AlarmAction.Activate, memberId);
            }

            // Any member's alarm: the leader that raised it may be another.
            return contents.Alarms.NoSpace && (!usesAlarm || size < options.QuotaBytes * ClearBelow)
                ? Request(AlarmRequest.Types.AlarmAction.Deactivate, memberId: 0)
                : null;
        }
    }

    private static AlarmRequest Request(AlarmRequest.Types.AlarmAction action, ulong memberId) =>
        new() { Action = action, MemberID = memberId, Alarm = AlarmType.Nospace };
}
