using System.Diagnostics.Metrics;

namespace Microkernel.Api.History;

/// <summary>Counts the records that did not reach this node's journal.</summary>
internal sealed class HistoryMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Core.History");
    private readonly Counter<long> _dropped;

    public HistoryMetrics()
    {
        _dropped = _meter.CreateCounter<long>("microkernel_history_dropped_total",
            description: "Records that were dropped because the node's journal did not take them.");
        // A counter that appears with its first failure shows no rise.
        _dropped.Add(0);
    }

    public void Dropped(long records) => _dropped.Add(records);

    public void Dispose() => _meter.Dispose();
}
