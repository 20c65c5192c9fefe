using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>The space in this host's pools, as of their last reading.</summary>
internal static class PoolMetrics
{
    private static readonly Meter Meter = new("Microkernel.Drivers.Drbd");
    private static readonly ConcurrentDictionary<string, PoolContents?> Pools = [];

    public static void Observe()
    {
        // Labels: pool.
        Gauge("microkernel_pool_size_bytes", "Size of the pool's disk on the node.", pool => pool.SizeMiB);
        // Labels: pool.
        Gauge("microkernel_pool_free_bytes", "Space on that disk that no volume has.", pool => pool.FreeMiB);
    }

    public static void Record(string pool, PoolContents? contents) => Pools[pool] = contents;

    private static void Gauge(string name, string help, Func<PoolContents, long> sizeMiB) =>
        Meter.CreateObservableGauge(
            name,
            () => Pools.Where(pool => pool.Value is not null).Select(pool => new Measurement<long>(
                sizeMiB(pool.Value!) << 20, KeyValuePair.Create("pool", (object?)pool.Key))),
            description: help);
}
