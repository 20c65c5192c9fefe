using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Dates what nodes recorded of resources by the leader's monotonic clock. A record has the time of day of its node,
/// which may differ by hours and may be set; back-off, expiry of failures and the wait for a node that left must not
/// follow that.
/// </summary>
internal sealed class RecordClock(TimeProvider time)
{
    /// <summary>Within this the recorded time stands, so that plans and status name the same.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    /// <summary>When each recorded moment was, by the monotonic clock.</summary>
    private Dictionary<(ResourceOnNode At, Timestamp Recorded), TimeSpan>? _known;

    /// <summary>
    /// The snapshot with each moment as long ago as it was. Of those from before the first call only the record can
    /// tell.
    /// </summary>
    public ClusterSnapshot Correct(ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var known = new Dictionary<(ResourceOnNode, Timestamp), TimeSpan>();
        var uptime = time.Uptime();
        var records = snapshot.Resources;
        foreach (var (at, record) in snapshot.Resources.Notable)
        {
            var recorded = (record.LastFailure?.Time, record.LeftAt, record.FencedForStop);
            if (recorded is (null, null, null))
            {
                continue;
            }

            var failed = Date(at, recorded.Time);
            var left = Date(at, recorded.LeftAt);
            var fenced = Date(at, recorded.FencedForStop);
            if ((failed, left, fenced) == recorded)
            {
                continue;
            }

            var corrected = record.Clone();
            corrected.LeftAt = left;
            corrected.FencedForStop = fenced;
            corrected.LastFailure?.Time = failed;
            records = records.SetItem(at, corrected);
        }
        _known = known;
        return records == snapshot.Resources ? snapshot : snapshot with { Resources = records };

        Timestamp? Date(ResourceOnNode at, Timestamp? recorded)
        {
            if (recorded is null)
            {
                return null;
            }

            var age = now - recorded.ToDateTimeOffset();
            var when = _known is null ? uptime - (age > TimeSpan.Zero ? age : TimeSpan.Zero)
                : _known.GetValueOrDefault((at, recorded), uptime);
            known[(at, recorded)] = when;
            return (uptime - when - age).Duration() < Tolerance ? recorded : (now - (uptime - when)).ToTimestamp();
        }
    }
}
