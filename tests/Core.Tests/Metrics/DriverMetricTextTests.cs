using Microkernel.Api.Metrics;
using Microkernel.Driver.V1;
using Prometheus;
using Histogram = Microkernel.Driver.V1.Histogram;

namespace Microkernel.Core.Tests.Metrics;

public sealed class DriverMetricTextTests
{
    [Theory]
    [InlineData("microkernel_quorate")]
    [InlineData("microkernel_fsync_seconds_count")]
    [InlineData("microkernel_events")]
    public void Write_NameThatThePageHas_IsLeftOut(string name)
    {
        var taken = new MetricNames([
            ("microkernel_quorate", MetricType.Gauge), ("microkernel_fsync_seconds", MetricType.Histogram),
            ("microkernel_events_total", MetricType.Counter),
        ]);

        Assert.Equal("", Write([Gauge(name, 1)], taken));
    }

    [Theory]
    [InlineData("bad name", "")]
    [InlineData("ends_with_a_line\n", "")]
    [InlineData("microkernel_a", "__name__")]
    [InlineData("microkernel_a", "le")]
    public void Write_WhatNoReaderTakes_IsLeftOut(string name, string label)
    {
        var metric = Gauge(name, 1);
        if (label.Length > 0)
        {
            metric.Samples[0].Labels[label] = "x";
        }

        Assert.Equal("", Write([metric]));
    }

    [Fact]
    public void Write_SameSeriesTwice_IsWrittenOnce() =>
        Assert.Equal(
            "# HELP microkernel_a \n# TYPE microkernel_a gauge\nmicrokernel_a{driver=\"d\"} 1\n",
            Write([Gauge("microkernel_a", 1), Gauge("microkernel_a", 2)]));

    [Fact]
    public void Write_BucketsWithTheUnboundedOneAndOutOfOrder_AreThoseThatAReaderTakes()
    {
        var histogram = new Histogram { Count = 3, Sum = 4 };
        foreach (var (bound, count)
            in new[] { (1.0, 1ul), (0.5, 0ul), (1.0, 1ul), (2.0, 2ul), (double.PositiveInfinity, 3ul) })
        {
            histogram.Buckets.Add(new Bucket { UpperBound = bound, CumulativeCount = count });
        }

        var metric = new Metric
        {
            Name = "microkernel_h",
            Type = MetricType.Histogram,
            Samples = { new MetricSample { Histogram = histogram } },
        };

        Assert.Equal("""
            # HELP microkernel_h 
            # TYPE microkernel_h histogram
            microkernel_h_bucket{driver="d",le="1"} 1
            microkernel_h_bucket{driver="d",le="2"} 2
            microkernel_h_bucket{driver="d",le="+Inf"} 3
            microkernel_h_sum{driver="d"} 4
            microkernel_h_count{driver="d"} 3

            """, Write([metric]));
    }

    [Fact]
    public void Write_CounterForOpenMetrics_IsCalledWithoutTotal()
    {
        var counter = new Metric
        {
            Name = "microkernel_a_total",
            Help = "An \"a\".",
            Type = MetricType.Counter,
            Samples = { new MetricSample { Value = 1 } },
        };

        Assert.Equal(
            "# HELP microkernel_a An \\\"a\\\".\n# TYPE microkernel_a counter\nmicrokernel_a_total{driver=\"d\"} 1\n",
            Write([counter], format: ExpositionFormat.OpenMetricsText));
    }

    private static Metric Gauge(string name, double value) =>
        new() { Name = name, Type = MetricType.Gauge, Samples = { new MetricSample { Value = value } } };

    private static string Write(
        IReadOnlyList<Metric> metrics, MetricNames? taken = null,
        ExpositionFormat format = ExpositionFormat.PrometheusText) =>
        DriverMetricText.Write([new DriverSamples("d", metrics)], taken ?? new MetricNames([]), format);
}
