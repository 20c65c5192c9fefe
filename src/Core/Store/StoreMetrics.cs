using System.Diagnostics.Metrics;
using Microkernel.Store.Replication;

namespace Microkernel.Store;

/// <summary>What the store measures.</summary>
internal sealed class StoreMetrics : IDisposable
{
    /// <summary>The meter's name.</summary>
    public const string MeterName = "Microkernel.Store";

    private readonly Meter _meter = new(MeterName);

    public StoreMetrics(ReplicatedKeyValueStore store)
    {
        var replica = store.Replica;
        Gauge("microkernel_store_revision", "{revision}", "Newest revision.", contents => contents.Keys.Revision);
        Gauge("microkernel_store_compact_revision", "{revision}", "Oldest revision that can be read.",
            contents => contents.Keys.CompactRevision);
        Gauge("microkernel_store_keys", "{key}", "Keys.", contents => contents.Keys.LiveKeys);
        Gauge("microkernel_store_size_bytes", "By", "Memory that keys and history take, estimated.",
            contents => contents.Keys.SizeBytes);
        Gauge("microkernel_store_leases", "{lease}", "Leases.", contents => contents.Leases.Count);
        Gauge("microkernel_store_alarms", "{alarm}", "Raised alarms.", contents => contents.Alarms.All.Count());
        _meter.CreateObservableGauge(
            "microkernel_store_quota_bytes", () => store.Options.QuotaBytes, "By",
            "Memory that keys and history may take.");
        _meter.CreateObservableGauge(
            "microkernel_store_watches", () => replica.Watches.Count, "{watch}", "Open watches.");
        _meter.CreateObservableGauge(
            "microkernel_store_watches_behind", () => replica.Watches.BehindCount, "{watch}",
            "Watches whose reader has not kept up, and that read on from the history.");

        void Gauge(string name, string unit, string description, Func<StoreContents, long> read) =>
            _meter.CreateObservableGauge(name, () => Read(read), unit, description);

        long Read(Func<StoreContents, long> read)
        {
            lock (replica.Gate)
            {
                return read(replica.Contents);
            }
        }
    }

    public void Dispose() => _meter.Dispose();
}
