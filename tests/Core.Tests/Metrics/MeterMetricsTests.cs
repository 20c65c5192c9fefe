using System.Diagnostics.Metrics;
using System.Text;
using Microkernel.Api.Metrics;

namespace Microkernel.Core.Tests.Metrics;

[Collection(MeterTests.Name)]
public sealed class MeterMetricsTests : IDisposable
{
    private readonly MeterMetrics _metrics = new();
    private readonly Meter _meter = new("Microkernel.Tests");

    public void Dispose()
    {
        _meter.Dispose();
        _metrics.Dispose();
    }

    [Fact]
    public async Task Collect_EachKindOfInstrument_KeepsNameAndKind()
    {
        _meter.CreateCounter<long>("microkernel_test_events_total", description: "Events.")
            .Add(2, Tag("kind", "a \"b\"\n"));
        _meter.CreateObservableCounter("microkernel_test_seconds_total", () => 1.5, description: "Time.");
        _meter.CreateUpDownCounter<int>("microkernel_test_open", description: "Open ones.").Add(3);
        _meter.CreateObservableGauge("microkernel_test_level", () => -0.25, description: "A level.");
        _meter.CreateHistogram<double>("microkernel_test_took_seconds", description: "Durations.").Record(2);

        var page = await PageAsync();

        Assert.Contains("""
            # HELP microkernel_test_events_total Events.
            # TYPE microkernel_test_events_total counter
            microkernel_test_events_total{kind="a \"b\"\n"} 2
            """, page, StringComparison.Ordinal);
        Assert.Contains(
            "# TYPE microkernel_test_seconds_total counter\nmicrokernel_test_seconds_total 1.5\n", page,
            StringComparison.Ordinal);
        Assert.Contains(
            "# TYPE microkernel_test_open gauge\nmicrokernel_test_open 3\n", page, StringComparison.Ordinal);
        Assert.Contains(
            "# TYPE microkernel_test_level gauge\nmicrokernel_test_level -0.25\n", page, StringComparison.Ordinal);
        Assert.Contains("# TYPE microkernel_test_took_seconds histogram\n", page, StringComparison.Ordinal);
        Assert.Contains("microkernel_test_took_seconds_bucket{le=\"1\"} 0\n", page, StringComparison.Ordinal);
        Assert.Contains("microkernel_test_took_seconds_bucket{le=\"2.5\"} 1\n", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Collect_SeriesNoLongerObserved_IsGone()
    {
        var nodes = new List<string> { "n1", "n2" };
        _meter.CreateObservableGauge(
            "microkernel_test_node", () => nodes.Select(node => new Measurement<int>(1, Tag("node", node))));

        Assert.Contains("microkernel_test_node{node=\"n2\"} 1", await PageAsync(), StringComparison.Ordinal);
        nodes.Remove("n2");
        var page = await PageAsync();

        Assert.Contains("microkernel_test_node{node=\"n1\"} 1", page, StringComparison.Ordinal);
        Assert.DoesNotContain("n2", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Collect_MetricThatRunsWild_IsBounded()
    {
        var counter = _meter.CreateCounter<int>("microkernel_test_wild_total");
        for (var i = 0; i < InstrumentMetric.SeriesMax + 10; i++)
        {
            counter.Add(1, Tag("number", i));
        }

        counter.Add(1, Tag("number", 0));

        var page = await PageAsync();

        Assert.Equal(InstrumentMetric.SeriesMax, page.Split("microkernel_test_wild_total{").Length - 1);
        Assert.Contains("microkernel_test_wild_total{number=\"0\"} 2\n", page, StringComparison.Ordinal);
    }

    private static KeyValuePair<string, object?> Tag(string name, object value) => new(name, value);

    private async Task<string> PageAsync()
    {
        using var page = new MemoryStream();
        await _metrics.Registry.CollectAndExportAsTextAsync(page, TestContext.Current.CancellationToken);
        return Encoding.UTF8.GetString(page.ToArray());
    }
}
