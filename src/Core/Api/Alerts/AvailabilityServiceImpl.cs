using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.Notify.V1;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Alerts;

/// <summary>Serves the downtimes that the notify drivers have recorded.</summary>
internal sealed class AvailabilityServiceImpl(IKeyValueStore store, ClusterTracker tracker, TimeProvider time)
    : AvailabilityService.AvailabilityServiceBase
{
    public override async Task<GetAvailabilityResponse> GetAvailability(
        GetAvailabilityRequest request, ServerCallContext context)
    {
        var now = time.GetUtcNow().ToTimestamp();
        var until = IsValid(request.Until) && request.Until < now ? request.Until : now;
        if (!IsValid(request.Since) || request.Since >= until)
        {
            throw CallErrors.Invalid("since: expected a time in the past, and before until");
        }

        var snapshot = tracker.Current;
        var ledger = snapshot.Notifications?.Ledger ?? new Ledger { Observed = now };
        var scope = ResourceScope.Of(Caller.Of(context), snapshot);
        var visible = ledger.Services.Keys.Where(name => scope?.Has(name) != false).Order(NameOrder.Instance).ToList();
        if (request.Services.Except(visible).FirstOrDefault() is { } unknown)
        {
            throw CallErrors.NotFound(
                $"no service '{unknown}' is on record: name a group or a database, and not one of its parts");
        }

        var downtimes = await ReadAsync(ledger, request.Since, context.CancellationToken);
        downtimes.AddRange(ledger.GapUntil(now) is { } gap ? [gap] : []);
        var report = new AvailabilityReport(request.Since, until, downtimes);
        var wanted = request.Services.Count > 0 ? visible.Intersect(request.Services) : visible.Where(WasDeclared);
        return new GetAvailabilityResponse
        {
            Since = request.Since,
            Until = until,
            Services = { wanted.Select(name => report.Of(name, ledger.Services[name])) },
        };

        bool WasDeclared(string name)
        {
            var account = ledger.Services[name];
            return account.Began < until && (account.Deleted is null || account.Deleted > request.Since);
        }
    }

    private static bool IsValid(Timestamp? time) =>
        time is { Seconds: >= 0 and < 1L << 36, Nanos: >= 0 and < 1_000_000_000 };

    /// <summary>The time before the oldest page is unknown if earlier ones have made room.</summary>
    private async Task<List<Downtime>> ReadAsync(Ledger ledger, Timestamp since, CancellationToken ct)
    {
        var table = ApiTables.Downtimes;
        var kept = await store.RangeAsync(new() { Key = table.Begin, RangeEnd = table.End, Serializable = true }, ct);
        var pages = kept.Kvs.Select(pair => table.Parse(pair.Value)).ToList();
        var downtimes = pages.SelectMany(page => page.Downtimes).ToList();
        if ((ulong)pages.Count < ledger.Pages)
        {
            var oldest = pages.FirstOrDefault()?.Downtimes.Max(one => one.Until) ?? ledger.Observed;
            downtimes.Add(
                new() { Kind = DowntimeKind.Unknown, Since = since, Until = oldest, Cause = "its record has expired" });
        }

        return downtimes;
    }
}
