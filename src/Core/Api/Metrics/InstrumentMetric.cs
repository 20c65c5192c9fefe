using System.Diagnostics.Metrics;
using System.Globalization;
using Microkernel.Driver.V1;
using Prometheus;

namespace Microkernel.Api.Metrics;

/// <summary>One instrument as a Prometheus metric: a series for each set of labels that it measured.</summary>
internal sealed class InstrumentMetric
{
    /// <summary>Series that a metric may have: one that runs wild must not take Prometheus down.</summary>
    public const int SeriesMax = 10_000;

    // Seconds.
    private static readonly double[] Bounds =
        [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];

    private readonly Lock _lock = new();
    private readonly Func<string[], ICollector<ChildBase>> _create;
    private readonly Action<ChildBase, double> _record;
    private readonly int _seriesMax;
    private HashSet<ChildBase> _series = [];
    private HashSet<ChildBase> _former = [];
    private string[] _labels = [];
    private ICollector<ChildBase>? _metric;

    public InstrumentMetric(MetricFactory metrics, Instrument instrument)
    {
        var kind = instrument.GetType().GetGenericTypeDefinition();
        var help = instrument.Description ?? instrument.Name;
        Name = instrument.Name;
        IsObserved = instrument.IsObservable;
        Type = kind == typeof(Histogram<>) ? MetricType.Histogram
            : kind == typeof(Counter<>) || kind == typeof(ObservableCounter<>) ? MetricType.Counter
            : MetricType.Gauge;
        _seriesMax = Type == MetricType.Histogram ? SeriesMax / Bounds.Length : SeriesMax;
        _create = Type switch
        {
            MetricType.Histogram => labels => metrics.CreateHistogram(
                Name, help, labels, new HistogramConfiguration { Buckets = Bounds }),
            MetricType.Counter => labels => metrics.CreateCounter(Name, help, labels),
            _ => labels => metrics.CreateGauge(Name, help, labels),
        };
        _record = Type switch
        {
            MetricType.Histogram => (series, value) => ((Prometheus.Histogram.Child)series).Observe(value),
            MetricType.Counter when IsObserved => (series, value) => ((Counter.Child)series).IncTo(value),
            MetricType.Counter => (series, value) => ((Counter.Child)series).Inc(value),
            _ when kind == typeof(UpDownCounter<>) => (series, value) => ((Gauge.Child)series).Inc(value),
            _ => (series, value) => ((Gauge.Child)series).Set(value),
        };
    }

    public string Name { get; }

    public MetricType Type { get; }

    /// <summary>Gets whether the instrument measures when it is asked, everything that there is at once.</summary>
    public bool IsObserved { get; }

    public void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        var values = new string[tags.Length];
        for (var i = 0; i < tags.Length; i++)
        {
            values[i] = Convert.ToString(tags[i].Value, CultureInfo.InvariantCulture) ?? "";
        }

        lock (_lock)
        {
            var series = For(tags).WithLabels(values);
            if (_series.Count < _seriesMax)
            {
                _series.Add(series);
            }

            if (_series.Contains(series))
            {
                _record(series, value);
            }
            else
            {
                series.Remove();
            }
        }
    }

    public void BeginObservation()
    {
        lock (_lock)
        {
            var spare = _former;
            _former = _series;
            _series = spare;
            _series.Clear();
        }
    }

    /// <summary>Removes the series that were not observed again, so that what is gone does not stay for ever.</summary>
    public void EndObservation()
    {
        lock (_lock)
        {
            foreach (var series in _former)
            {
                if (!_series.Contains(series))
                {
                    series.Remove();
                }
            }
        }
    }

    private ICollector<ChildBase> For(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        var isSame = _metric is not null && tags.Length == _labels.Length;
        for (var i = 0; isSame && i < tags.Length; i++)
        {
            isSame = tags[i].Key == _labels[i];
        }

        if (isSame)
        {
            return _metric!;
        }

        _labels = new string[tags.Length];
        for (var i = 0; i < tags.Length; i++)
        {
            _labels[i] = tags[i].Key;
        }

        return _metric = _create(_labels);
    }
}
