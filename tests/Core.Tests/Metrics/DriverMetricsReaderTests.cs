using System.Diagnostics.Metrics;
using Microkernel.Api.Metrics;
using Microkernel.Core.Tests.Drivers;
using Prometheus;

namespace Microkernel.Core.Tests.Metrics;

[Collection(MeterTests.Name)]
public sealed class DriverMetricsReaderTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Metrics_OfADriver_AreShownWithTheLabelDriver()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("a");
        using var meter = new Meter("Microkernel.Tests.Reader");
        var count = meter.CreateCounter<long>("microkernel_test_things_total", description: "Things.");
        count.Add(2, new KeyValuePair<string, object?>("kind", "a \"b\""));
        var took = meter.CreateHistogram<double>("microkernel_test_duration_seconds", "s", "How long.");
        took.Record(0.2);

        var measured = await new DriverMetricsReader(bench.Host).ReadAsync(Cancellation);
        var text = DriverMetricText.Write(measured, new MetricNames([]), ExpositionFormat.PrometheusText);

        Assert.Contains(
            """
            # HELP microkernel_test_things_total Things.
            # TYPE microkernel_test_things_total counter
            microkernel_test_things_total{driver="world",kind="a \"b\""} 2
            """, text, StringComparison.Ordinal);
        Assert.Contains("""microkernel_test_duration_seconds_bucket{driver="world",le="0.25"} 1""", text,
            StringComparison.Ordinal);
        Assert.Contains("""microkernel_test_duration_seconds_count{driver="world"} 1""", text,
            StringComparison.Ordinal);
        Assert.Contains("""microkernel_driver_operations_under_way{driver="world"} 0""", text,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_DriverThatHangs_IsLeftOutUntilItAnswersAgain()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("a");
        var reader = new DriverMetricsReader(bench.Host);
        using var answers = new ManualResetEventSlim();
        using var meter = new Meter("Microkernel.Tests.Hanging");
        meter.CreateObservableGauge("microkernel_test_hanging", () =>
        {
            answers.Wait();
            return 1;
        });

        var first = await reader.ReadAsync(Cancellation);
        var second = await reader.ReadAsync(Cancellation);
        answers.Set();

        Assert.Empty(first.Single().Metrics);
        Assert.Empty(second.Single().Metrics);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while ((await reader.ReadAsync(limit.Token)).Single().Metrics.Count == 0)
        {
        }
    }
}
