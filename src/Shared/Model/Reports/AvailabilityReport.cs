using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Sums up the downtimes of a period. Pure.</summary>
/// <param name="since">The beginning of the period.</param>
/// <param name="until">Its end, no later than now.</param>
/// <param name="downtimes">Those that have ended, and the times in which nothing was recorded.</param>
public sealed class AvailabilityReport(Timestamp since, Timestamp until, IEnumerable<Downtime> downtimes)
{
    private const int ListedMax = 1000;

    private readonly ILookup<string, Downtime> _downtimes =
        downtimes.Where(one => one.Until > since && one.Since < until).ToLookup(one => one.Service);

    /// <summary>Returns the availability of a service.</summary>
    public ServiceAvailability Of(string name, ServiceAccount account)
    {
        var before = new Downtime
        {
            Kind = DowntimeKind.Unknown,
            Since = since,
            Until = account.Began,
            Cause = "its record had not begun",
        };
        Downtime[] open = account.Open is null ? [] : [new(account.Open) { Until = until }];
        var own = Apart(_downtimes[name].Concat(open).Prepend(before)).ToList();
        var all = own.Concat(Apart(_downtimes[""]).SelectMany(gap => Around(gap, own)))
            .OrderBy(one => one.Since).ToList();
        var result = new ServiceAvailability
        {
            Name = name,
            Checked = account.Checked,
            Planned = Sum(DowntimeKind.Planned),
            Unplanned = Sum(DowntimeKind.Unplanned),
            Unknown = Sum(DowntimeKind.Unknown),
            Downtimes = { all.TakeLast(ListedMax).Select(one => new Downtime(one) { Service = name }) },
        };
        var known = (until - since - result.Unknown).ToTimeSpan();
        if (known > TimeSpan.Zero)
        {
            result.Percent = 100 * (1 - ((result.Planned + result.Unplanned).ToTimeSpan() / known));
        }

        return result;

        Duration Sum(DowntimeKind kind) =>
            all.Where(one => one.Kind == kind).Aggregate(new Duration(), (sum, one) => sum + (one.Until - one.Since));
    }

    /// <summary>Returns the parts of a gap in the record of which a service's own downtimes say nothing.</summary>
    private static IEnumerable<Downtime> Around(Downtime gap, List<Downtime> own)
    {
        var from = gap.Since;
        foreach (var one in own.Where(one => one.Until > gap.Since && one.Since < gap.Until))
        {
            if (from < one.Since)
            {
                yield return new(gap) { Since = from, Until = one.Since };
            }

            from = one.Until;
        }

        if (from < gap.Until)
        {
            yield return new(gap) { Since = from };
        }
    }

    /// <summary>Cuts downtimes to the period, and so that none overlaps an earlier one.</summary>
    private IEnumerable<Downtime> Apart(IEnumerable<Downtime> some)
    {
        var counted = since;
        foreach (var one in some.OrderBy(one => one.Since))
        {
            var cut = new Downtime(one)
            {
                Since = one.Since > counted ? one.Since : counted,
                Until = one.Until < until ? one.Until : until,
            };
            if (cut.Since < cut.Until)
            {
                counted = cut.Until;
                yield return cut;
            }
        }
    }
}
