using System.Diagnostics.Metrics;
using Microkernel.Drivers.Dlm.Membership;

namespace Microkernel.Drivers.Dlm;

/// <summary>What the driver measures of lockspaces.</summary>
internal sealed class DlmMetrics : IDisposable
{
    private readonly Meter _meter = new("Microkernel.Dlm");

    public DlmMetrics(DlmDaemon daemon)
    {
        // Labels: lockspace.
        _meter.CreateObservableGauge("microkernel_dlm_lockspace_members",
            () => daemon.Shared.Select(shared => new Measurement<int>(
                shared.Value.Count, new KeyValuePair<string, object?>("lockspace", shared.Key))),
            description: "Nodes that share a lockspace of this node, this node included.");
        _meter.CreateObservableGauge("microkernel_dlm_waiting", () => daemon.Problem is null ? 0 : 1,
            description: "1 while lockspaces have been stopped, or could not change, for more than 10 s.");
    }

    public void Dispose() => _meter.Dispose();
}
