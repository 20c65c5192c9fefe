using Microkernel.Core.State;
using Microkernel.Scheduling;

namespace Microkernel.Core.Transitions;

/// <summary>
/// Dates failures by the leader's monotonic clock. A record has the time of day of its node, which may differ by hours and may be
/// set; back-off and expiry must not follow that.
/// </summary>
internal sealed class FailureClock(TimeProvider time)
{
    /// <summary>Within this the recorded time stands, so that plans and status name the same.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    private Dictionary<ResourceOnNode, Dated>? _known;

    /// <summary>The input with each failure as long ago as it was. Of those from before the first call only the record can tell.</summary>
    public SchedulerInput Correct(SchedulerInput input)
    {
        var known = new Dictionary<ResourceOnNode, Dated>();
        var nodes = input.Nodes.Select(node => node.Resources.Any(seen => seen.LastFailure is not null)
            ? node with { Resources = [.. node.Resources.Select(seen => Correct(node.Name, seen))] }
            : node).ToList();
        _known = known;
        return input with { Nodes = nodes };

        ResourceObservation Correct(string node, ResourceObservation seen)
        {
            if (seen.LastFailure is not { } failure) return seen;
            var at = new ResourceOnNode(node, seen.Resource);
            var dated = known[at] = _known?.GetValueOrDefault(at) is { } before && before.Recorded == failure.Time
                ? before
                : new Dated(failure.Time, time.GetTimestamp(), _known is null && failure.Time < input.Time ? input.Time - failure.Time : default);
            var happened = input.Time - dated.AgeThen - time.GetElapsedTime(dated.Seen);
            return (happened - failure.Time).Duration() < Tolerance ? seen : seen with { LastFailure = failure with { Time = happened } };
        }
    }

    private sealed record Dated(DateTimeOffset Recorded, long Seen, TimeSpan AgeThen);
}
