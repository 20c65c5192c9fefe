using System.Diagnostics.Metrics;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Api.Metrics;

/// <summary>Gauges of the nodes' states.</summary>
internal static class NodeGauges
{
    public static void AddTo(Meter meter, ClusterTracker tracker, ScrapedStatus status)
    {
        // Labels: node, state.
        meter.CreateObservableGauge("microkernel_node_state",
            () => status.Current.Nodes.Select(node => new Measurement<int>(
                1, new("node", node.Name),
                new("state", status.Current.Quorate ? StateOf(node, tracker.Current) : "unknown"))),
            description: "Always 1; the label is the node's state: online, joining, unclean, offline, left or unknown, as all are without a quorum.");
        // Labels: node, availability.
        meter.CreateObservableGauge("microkernel_node_availability",
            () => status.Current.Nodes.Select(node => new Measurement<int>(
                1, new("node", node.Name), new("availability", node.Verdict.Availability.Word()))),
            description: "Always 1; the label is the verdict on the node, as for resources.");
        // Labels: node.
        meter.CreateObservableGauge("microkernel_node_resources_allowed",
            () => status.WithQuorum(now => now.Nodes.Select(node => new Measurement<int>(
                node.Standby || node.Witness ? 0 : 1, new KeyValuePair<string, object?>("node", node.Name)))),
            description: "1 for a node that may run resources, 0 for one in standby and for a witness.");
        // Labels: node.
        meter.CreateObservableGauge("microkernel_node_fencing_failures",
            () => status.WithQuorum(now => now.Nodes.Select(node => new Measurement<int>(
                (int)(tracker.Current.FenceResults.GetValueOrDefault(node.Name)?.Failures ?? 0),
                new KeyValuePair<string, object?>("node", node.Name)))),
            description: "How often in a row fencing a node has failed; 0 once it was fenced.");
    }

    // Nobody is woken for a node that left by an operator's wish.
    private static string StateOf(NodeStatus node, ClusterSnapshot snapshot) =>
        HeartbeatProblems.HasLeft(node, snapshot) ? "left" : node.State.ToString().ToLowerInvariant();
}
