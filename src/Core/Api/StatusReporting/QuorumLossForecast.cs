using Microkernel.Kernel;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Describes what <see cref="QuorumGuard"/> will do with the resources of a node without quorum. Pure.
/// It says nothing about other nodes, which may have a quorum or another timeout.
/// </summary>
internal static class QuorumLossForecast
{
    /// <summary>One or two sentences.</summary>
    /// <param name="snapshot">The store as it was when the quorum was lost.</param>
    /// <param name="self">The node.</param>
    /// <param name="active">What may be active on it now.</param>
    /// <param name="without">How long it has had no quorum.</param>
    /// <param name="state">What being one of two means for it.</param>
    public static string Of(
        ClusterSnapshot snapshot, NodeIdentity self, IReadOnlyList<(string Resource, ResourceRecord Record)> active,
        TimeSpan without,
        TwoNodeState state = TwoNodeState.None)
    {
        var node = self.Node;
        var policy = snapshot.Cluster.NoQuorumPolicy;
        if (state == TwoNodeState.HoldsLease)
        {
            return $"{node} holds the arbiter's lease: what runs on it keeps running.";
        }

        if (state == TwoNodeState.NeedsLease)
        {
            return active.Count > 0
                ? $"Unless it gets the arbiter's lease, {node} stops its resources or is reset within seconds."
                : $"{node} runs nothing.";
        }

        if (policy is NoQuorumPolicy.Freeze or NoQuorumPolicy.Ignore)
        {
            return $"What runs keeps running (noQuorumPolicy {policy}).";
        }

        if (policy == NoQuorumPolicy.Fence && snapshot.Reports.GetValueOrDefault(node)?.Watchdog is not null)
        {
            return $"The watchdog of {node} resets it within seconds (noQuorumPolicy Fence).";
        }

        var timeout = QuorumLossPolicy.TimeoutOf(snapshot, node, state);
        if (timeout == TimeSpan.MaxValue)
        {
            return active.Count > 0 ? $"What runs on {node} keeps running." : $"{node} runs nothing.";
        }

        var left = timeout - without;
        var when = left > TimeSpan.Zero
            ? $"in {Math.Ceiling(left.TotalSeconds):F0} s, unless the quorum returns"
            : "now";
        var actions = QuorumLossStops.Of(snapshot, node, active);
        if (actions.Count > 0)
        {
            return actions.Count == active.Count && actions.All(request => request.Order == Node.V1.Order.Stop)
                ? $"Everything on {node} stops {when}."
                : $"{node} stops or demotes {actions.Count} of its {active.Count} resources {when}.";
        }

        var ran = snapshot.Resources.NotableOn(node).Count(pair => ActiveState.IsPossible(pair.Value)
            && !StaleRecordFilter.IsOfOtherBoot(pair.Value, self.BootId));
        if (active.Count > 0)
        {
            return $"{node} {(left > TimeSpan.Zero ? "keeps" : "has stopped or demoted all that needs a quorum, and keeps")} "
                + $"{string.Join(", ", active.Take(5).Select(one => one.Resource))}{(active.Count > 5 ? $" and {active.Count - 5} more" : "")}.";
        }

        return ran > 0 ? $"Everything on {node} has stopped." : $"{node} runs nothing.";
    }
}
