using System.Diagnostics.Metrics;
using Microkernel.V1;

namespace Microkernel.Api.Metrics;

/// <summary>Gauges of whether a failover would work now. What is not known has no series.</summary>
internal static class DrillGauges
{
    public static void AddTo(Meter meter, ScrapedStatus status)
    {
        // Labels: node.
        meter.CreateObservableGauge("microkernel_drill_survives",
            () => (status.Current.Drill?.Losses ?? []).Where(loss => loss.Verdict != DrillVerdict.Unknown)
                .Select(loss => new Measurement<int>(
                loss.Verdict == DrillVerdict.Survives ? 1 : 0, new KeyValuePair<string, object?>("node", loss.Node))),
            description: "1 if the cluster would survive the loss of a node, 0 if not.");
        meter.CreateObservableGauge<long>("microkernel_drill_timestamp_seconds",
            () => status.Current.Drill?.Time is { } time ? [new Measurement<long>(time.Seconds)] : [],
            description: "When the last drill began, since 1970.");
    }
}
