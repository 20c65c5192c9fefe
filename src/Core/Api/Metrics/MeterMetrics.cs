using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Prometheus;

namespace Microkernel.Api.Metrics;

/// <summary>
/// Keeps what the instruments of this project's meters measure as Prometheus metrics. Names are the instruments' own:
/// counters are expected to end in <c>_total</c>, histograms to be in base units. (prometheus-net's MeterAdapter would
/// rename them and make gauges of counters.)
/// </summary>
internal sealed class MeterMetrics : IDisposable
{
    /// <summary>Only meters whose names begin so are kept.</summary>
    public const string MeterPrefix = "Microkernel";

    private readonly Lock _observing = new();
    private readonly MeterListener _listener = new();
    private readonly ConcurrentBag<InstrumentMetric> _metrics = [];

    public MeterMetrics()
    {
        var factory = Prometheus.Metrics.WithCustomRegistry(Registry);
        factory.ExemplarBehavior = ExemplarBehavior.NoExemplars();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (!instrument.Meter.Name.StartsWith(MeterPrefix, StringComparison.Ordinal))
            {
                return;
            }

            var metric = new InstrumentMetric(factory, instrument);
            _metrics.Add(metric);
            listener.EnableMeasurementEvents(instrument, metric);
        };
        _listener.SetMeasurementEventCallback<int>((_, value, tags, metric) => Record(metric, value, tags));
        _listener.SetMeasurementEventCallback<long>((_, value, tags, metric) => Record(metric, value, tags));
        _listener.SetMeasurementEventCallback<double>((_, value, tags, metric) => Record(metric, value, tags));
        _listener.Start();
        Registry.AddBeforeCollectCallback(Observe);
    }

    public CollectorRegistry Registry { get; } = Prometheus.Metrics.NewCustomRegistry();

    /// <summary>Names that the metrics take on a page.</summary>
    public MetricNames Names() => new(_metrics.Select(metric => (metric.Name, metric.Type)));

    public void Dispose() => _listener.Dispose();

    private void Observe()
    {
        lock (_observing)
        {
            var observed = _metrics.Where(metric => metric.IsObserved).ToList();
            observed.ForEach(metric => metric.BeginObservation());
            try
            {
                _listener.RecordObservableInstruments();
            }
            finally
            {
                observed.ForEach(metric => metric.EndObservation());
            }
        }
    }

    private static void Record(object? metric, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        ((InstrumentMetric)metric!).Record(value, tags);
}
