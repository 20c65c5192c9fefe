using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>
/// Derives the cluster's state from an input: first the nodes, then each instance, then the dependencies.
/// </summary>
internal static class ClusterStateReader
{
    public static ClusterState Read(SchedulerInput input, Corrections corrections, Escalation? escalation = null)
    {
        if (input.Nodes.Count > NodeSet.Limit)
        {
            throw new ArgumentException(
                $"There are {input.Nodes.Count} nodes; at most {NodeSet.Limit} are possible.");
        }

        if (input.Nodes.CountBy(node => node.Name).FirstOrDefault(name => name.Value > 1).Key is { } twice)
        {
            throw new ArgumentException($"Node {twice} is there twice.", nameof(input));
        }

        var state = new ClusterState(
            input, [.. input.Nodes.OrderBy(node => node.Id).ThenBy(node => node.Name, StringComparer.Ordinal)
                .Select((node, index) => new Node(index, node, input.Configuration.Spec))]);
        ReadObservations(state);
        foreach (var instance in state.Instances)
        {
            Failures.ApplyToNodes(state, instance);
        }

        escalation?.ApplyTo(state);
        ReadNodes(state);
        var reader = new InstanceReader(state);
        foreach (var instance in state.Instances)
        {
            reader.Read(instance);
        }

        PinnedDependencies.Pin(state, corrections.PinnedClones);
        foreach (var instance in state.Instances)
        {
            reader.ReadStartBans(instance);
        }

        corrections.ApplyTo(state);
        return state;
    }

    /// <summary>Returns why a node cannot be fenced; null where it can.</summary>
    public static Reason? AgainstFencing(ClusterState state, Node node) =>
        !state.Input.Configuration.Cluster.FencingEnabled ? new Reason(ReasonKind.FencingOff)
        : state.Cluster.Maintenance && !node.Seen.FenceRequested ? new Reason(ReasonKind.ClusterInMaintenance)
        : node.Seen is { Maintenance: true, FenceRequested: false } ? node.Because(ReasonKind.NodeInMaintenance)
        : state.Input.Forming ? new Reason(ReasonKind.Forming)
        : !state.MayAct ? new Reason(ReasonKind.NoQuorum) : null;

    private static void ReadObservations(ClusterState state)
    {
        var configuration = state.Input.Configuration;
        var members = state.Nodes.Count(node => !node.Seen.Witness);
        foreach (var declared in configuration.Resources)
        {
            Add(declared);
        }

        var byName = state.Instances.ToDictionary(instance => instance.Name, StringComparer.Ordinal);
        var orphans = new List<(ResourceObservation Seen, Node Node)>();
        foreach (var node in state.Nodes)
        {
            foreach (var seen in node.Seen.Resources)
            {
                if (byName.TryGetValue(seen.Resource, out var instance))
                {
                    Record(instance, seen, node);
                }
                else if (InstanceReader.IsActive(seen) || seen.Claimed)
                {
                    orphans.Add((seen, node));
                }
            }
        }

        foreach (var orphan in orphans.GroupBy(o => o.Seen.Resource).OrderBy(o => o.Key, StringComparer.Ordinal))
        {
            // It may be an instance that a clone no longer has.
            var managed = (!state.Cluster.HasStopOrphans || state.Cluster.StopOrphans)
                && configuration.ByName.GetValueOrDefault(orphan.Key.Split(':')[0]) is not { Managed: false };
            Add(DeclaredResource.Orphan(orphan.Key, managed, configuration.Cluster));
            foreach (var (seen, node) in orphan)
            {
                Record(state.Instances[^1], seen, node);
            }
        }

        void Add(DeclaredResource declared) =>
            state.Resources.Add(new Resource(declared, state.Resources.Count, members, state.Instances));

        void Record(Instance instance, ResourceObservation seen, Node node)
        {
            if (instance.Reported.Has(node.Index))
            {
                throw new ArgumentException($"{seen.Resource} was seen twice on {node.Name}.");
            }

            instance.Record(seen, node.Index, state.Nodes.Length);
        }
    }

    private static void ReadNodes(ClusterState state)
    {
        foreach (var node in state.Nodes.Where(node => node.Seen.Condition != NodeCondition.Offline))
        {
            var isLost = node.Seen is { Condition: NodeCondition.Unclean, Witness: false };
            if (isLost && !node.Seen.FenceUnderWay && AgainstFencing(state, node) is { } against)
            {
                state.Notices.Add(Notices.NodeNotFenced(node, against));
            }
            else if (isLost)
            {
                node.Fencing = node.Because(ReasonKind.NodeMayRunAnything) with { Text = node.Seen.Reason };
            }
            else if (node.Seen.FenceUnderWay)
            {
                node.Fencing ??= new Reason(ReasonKind.AlreadyUnderWay);
            }
        }

        state.IsStopping = Array.TrueForAll(state.Nodes, node => node.Seen.Leaving);
        state.Fenced = state.Where(node => node.Fencing is not null);
        state.Reachable =
            state.Where(node => node.Seen.Condition is NodeCondition.Online or NodeCondition.Joining) - state.Fenced;
        state.Unreachable =
            state.Where(node => node.Seen.Condition != NodeCondition.Offline) - state.Reachable - state.Fenced;
        state.Controllable =
            state.Where(node => node.Seen is { Condition: NodeCondition.Online, Maintenance: false }) - state.Fenced;
        state.Usable = state.Where(node => node.Obstacle is null);
        if (state.Cluster.PlacementStrategy != PlacementStrategy.None)
        {
            state.Capacities = [.. state.Usable.Each().SelectMany(node => state.Nodes[node].Seen.Capacity.Keys)
                .Distinct().Order(StringComparer.Ordinal)];
        }
    }
}
