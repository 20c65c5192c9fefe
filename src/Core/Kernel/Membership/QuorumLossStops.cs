using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Membership;

/// <summary>The actions by which a node without quorum stops or demotes its resources, in sequence. Pure.</summary>
internal static class QuorumLossStops
{
    /// <summary>
    /// The actions that are left, the next one first. What is not managed stays, as does what failed to stop, and with
    /// them all that they depend on. Where the policy is to demote, unpromoted instances stay too, unless something
    /// that they require stops; so does what requires nothing.
    /// </summary>
    /// <param name="snapshot">What the node last knew of the store.</param>
    /// <param name="node">The node.</param>
    /// <param name="active">What may be active on it, the last started first.</param>
    public static IReadOnlyList<ExecuteRequest> Of(
        ClusterSnapshot snapshot, string node, IReadOnlyList<(string Resource, ResourceRecord Record)> active)
    {
        var records = active.ToDictionary();
        var stay = records.Where(pair => pair.Value.State == RecordedState.StopFailed
            || !snapshot.IsManagedOn(pair.Key, node))
            .Select(pair => pair.Key).ToHashSet();
        var needed = StopSequence.Below(snapshot, active, stay);
        var requirementsOf = StopSequence.Requirements(snapshot, running: stay.Where(IsStarted));
        var actions = new List<ExecuteRequest>();
        var stopped = new HashSet<string>();
        var ended = new HashSet<string>();
        foreach (var instance in StopSequence.Sort(snapshot, active).Reverse())
        {
            var resource = InstanceNames.ResourceOf(instance);
            var record = records[instance];
            if (stay.Contains(instance) || needed.Contains(resource))
            {
                continue;
            }

            if (NeedsNoQuorum(snapshot, node, instance) && !requirementsOf(instance).Overlaps(ended))
            {
                continue;
            }

            var isOnlyDemoted = snapshot.Cluster.NoQuorumPolicy == NoQuorumPolicy.Demote
                && record.State == RecordedState.Started &&
                snapshot.CloneOf(resource)?.Promotable is not null
                && !requirementsOf(instance).Overlaps(stopped);
            if (!isOnlyDemoted)
            {
                stopped.Add(resource);
            }

            if (isOnlyDemoted && !record.Promoted)
            {
                continue;
            }

            ended.Add(resource);
            var order = isOnlyDemoted ? Order.Demote : Order.Stop;
            actions.Add(new() { Resource = instance, Order = order, Reason = OperationEvents.NoQuorum });
        }
        actions.Reverse();
        return actions;

        bool IsStarted(string instance) => records[instance].State == RecordedState.Started;
    }

    /// <summary>
    /// Such a resource stops all the same where the node leaves, or its watchdog would reset it for anything that runs.
    /// </summary>
    private static bool NeedsNoQuorum(ClusterSnapshot snapshot, string node, string instance) =>
        snapshot.DeclarationOf(instance)?.Resource.Requires == Requires.Nothing
        && !GracefulLeave.IsWantedOf(snapshot, node) &&
        snapshot.Reports.GetValueOrDefault(node)?.Watchdog is null;
}
