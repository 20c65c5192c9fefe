using System.Diagnostics.Metrics;
using Microkernel.Api.Problems;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Model.Verdicts;

namespace Microkernel.Api.Metrics;

/// <summary>The core's Prometheus metrics: the cluster as this node sees it, and the core itself.</summary>
internal sealed class CoreMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Core");

    public CoreMetrics(
        IQuorum quorum, ClusterTracker tracker, EventRecorder events, ScrapedStatus status, NodeIdentity self,
        TimeProvider time)
    {
        // Labels: cluster, node, version.
        _meter.CreateObservableGauge("microkernel_build_info",
            () => new Measurement<int>(
                1, new("cluster", self.Cluster), new("node", self.Node), new("version", self.Version)),
            description: "Always 1; the labels identify this core.");
        _meter.CreateObservableGauge(
            "microkernel_time_seconds", () => time.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0,
            description: "The node's clock, since 1970.");
        _meter.CreateObservableGauge("microkernel_quorate", () => quorum.HasQuorum ? 1 : 0,
            description: "1 while this node is in touch with a quorum.");
        _meter.CreateObservableGauge("microkernel_leader", () => quorum.IsLeader ? 1 : 0,
            description: "1 while this node leads.");
        _meter.CreateObservableGauge("microkernel_has_leader", () => quorum.Leader.Length > 0 ? 1 : 0,
            description: "1 while this node knows a leader.");
        _meter.CreateObservableGauge("microkernel_term", () => (long)quorum.Term,
            description: "Term of the leadership, as this node knows it.");
        _meter.CreateObservableGauge("microkernel_state_revision", () => tracker.Current.Revision,
            description: "Revision of the store that this node acts on.");
        _meter.CreateObservableCounter("microkernel_events_dropped_total", () => events.Dropped,
            description: "Events that found no place while the store took nothing.");
        _meter.CreateObservableGauge(
            "microkernel_maintenance", () => status.WithQuorum(now => [new Measurement<int>(now.Maintenance ? 1 : 0)]),
            description: "1 while the cluster is in maintenance.");
        // Labels: code, severity.
        _meter.CreateObservableGauge("microkernel_problems", () => Problems(status),
            description: "Problems that the status shows, by their code.");
        _meter.CreateObservableGauge("microkernel_health_severity",
            () => status.Current.EffectiveHealth().Severity - V1.Severity.Info,
            description: "The health of the cluster as this node sees it: 0 well, 1 warning, 2 critical.");
        NodeGauges.AddTo(_meter, tracker, status);
        RingGauges.AddTo(_meter, status);
        FenceGauges.AddTo(_meter, tracker, status);
        DrillGauges.AddTo(_meter, status);
        ResourceGauges.AddTo(_meter, tracker, status);
        ProcessInstruments.AddTo(_meter);
    }

    public void Dispose() => _meter.Dispose();

    /// <summary>
    /// Those that are not there as well: an alert cannot see a series that is missing. Those that are not known are
    /// left out.
    /// </summary>
    private static IEnumerable<Measurement<int>> Problems(ScrapedStatus status)
    {
        var counts = status.Current.Problems.CountBy(problem => problem.Code).ToDictionary();
        return (status.Current.Quorate ? ProblemKind.All : ProblemKind.KnownWithoutQuorum)
            .Select(kind => new Measurement<int>(
            counts.GetValueOrDefault(kind.Code),
            new("code", kind.Code), new("severity", kind.Severity.ToString().ToLowerInvariant())));
    }
}
