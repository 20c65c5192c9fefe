using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>
/// The state of what the nodes know by one name: a resource, an instance of a globally unique clone, or all instances
/// of any other clone. Its presence on one node is called a copy. A pending action counts as successful, except that a
/// stop or a demotion counts only when it has finished.
/// </summary>
internal sealed class Instance(Resource resource, string name, int number, int index)
{
    private ResourceObservation?[]? _seen;

    public Resource Resource => resource;

    public DeclaredResource Declared => resource.Declared;

    public string Name => name;

    /// <summary>Gets the position among the instances of its resource.</summary>
    public int Number => number;

    /// <summary>Gets the position in <see cref="ClusterState.Instances"/>.</summary>
    public int Index => index;

    /// <summary>Gets the nodes that reported it.</summary>
    public NodeSet Reported { get; private set; }

    /// <summary>Gets the nodes that know whether it is active.</summary>
    public NodeSet Known { get; private set; }

    /// <summary>Gets the nodes where its state is unknown and where it may have been active before.</summary>
    public NodeSet Claimed { get; private set; }

    /// <summary>Gets the nodes that reported more than a clean stop; <see cref="On"/> returns their reports.</summary>
    public NodeSet RecordedOn { get; private set; }

    /// <summary>Gets or sets where it may be active without a report that says so.</summary>
    public NodeSet Unknown { get; set; }

    /// <summary>Gets or sets where it has to be probed.</summary>
    public NodeSet Unprobed { get; set; }

    /// <summary>Gets or sets where it is active in whole or in part, or was when the node was lost.</summary>
    public NodeSet Active { get; set; }

    /// <summary>Gets or sets the nodes where it is active and that the plan fences.</summary>
    public NodeSet OnFencedNodes { get; set; }

    /// <summary>Gets or sets the reachable nodes where it is active and has not failed.</summary>
    public NodeSet HealthyOn { get; set; }

    /// <summary>Gets or sets the reachable nodes where it has failed and has not been started again.</summary>
    public NodeSet FailedOn { get; set; }

    /// <summary>Gets or sets where its last start has failed, so that the next one is a retry.</summary>
    public NodeSet FailedToStartOn { get; set; }

    public NodeSet FailedToPromoteOn { get; set; }

    /// <summary>Gets or sets where it may have the promoted role.</summary>
    public NodeSet Promoted { get; set; }

    /// <summary>Gets or sets where its stickiness counts.</summary>
    public NodeSet StickyOn { get; set; }

    /// <summary>Gets whether its last copy is stopping, so that the next plan is free to place it anywhere.</summary>
    public bool IsEnding => Active.Any && (Active - Pending(ActionKind.Stop)).IsEmpty
        && !Active.Each().Any(node => On(node).MustRestart);

    /// <summary>Gets or sets where it runs with a definition that only a restart changes.</summary>
    public NodeSet Outdated { get; set; }

    /// <summary>Gets or sets where it has to be reloaded.</summary>
    public NodeSet Reloads { get; set; }

    /// <summary>Gets or sets where it has to be stopped, even if it is placed there.</summary>
    public NodeReasons Restarts { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it has to be demoted, even if it is promoted there again.</summary>
    public NodeReasons Demotions { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets what earlier rounds of planning found out about it.</summary>
    public InstanceCorrection Correction { get; set; }

    /// <summary>Gets or sets where no action is taken on it, because it is unmanaged or blocked there.</summary>
    public NodeReasons Frozen { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it is not stopped, because an unmanaged or blocked resource depends on it.</summary>
    public NodeReasons Required { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it is not demoted, for the same reason.</summary>
    public NodeSet RequiredPromoted { get; set; }

    /// <summary>Gets or sets whether an unmanaged or blocked resource needs at least one of its copies.</summary>
    public bool NeedsOneCopy { get; set; }

    /// <summary>Gets or sets where its stickiness keeps the score of what it follows from falling below 0.</summary>
    public NodeSet Supporting { get; set; }

    /// <summary>Gets or sets where failures or a shutdown lock keep it from running.</summary>
    public NodeReasons Bans { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where failures keep it from being promoted.</summary>
    public NodeReasons RoleBans { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it may keep running, but may not start.</summary>
    public NodeReasons StartBans { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets why it must be stopped everywhere; null if it should run.</summary>
    public Reason? StopReason { get; set; }

    /// <summary>Gets or sets the reason to wait for an unreachable, unfenced node that may run it.</summary>
    public Reason? MayRunUnseen { get; set; }

    /// <summary>Gets or sets <see cref="MayRunUnseen"/>, if that prevents starts and not only promotions.</summary>
    public Reason? StartWaits { get; set; }

    /// <summary>Gets or sets whether it has failed anywhere in a way that counts.</summary>
    public bool HasFailures { get; set; }

    public bool MayMigrate { get; set; }

    /// <summary>
    /// Gets or sets the node that a live migration has left, where its remainder has to be stopped; or -1.
    /// </summary>
    public int MigratedFrom { get; set; } = -1;

    /// <summary>Gets or sets the target node of an unfinished live migration; or -1.</summary>
    public int Destination { get; set; } = -1;

    /// <summary>
    /// Gets or sets what it needs of a node, by <see cref="ClusterState.Capacities"/>; null: nothing.
    /// </summary>
    public int[]? Needs { get; set; }

    /// <summary>Gets or sets where it stays as it is, whatever is placed.</summary>
    public NodeSet Pinned { get; set; }

    /// <summary>Gets or sets where it stays promoted, whatever is placed.</summary>
    public NodeSet PinnedPromoted { get; set; }

    /// <summary>Gets where it is healthy and its start has finished.</summary>
    public NodeSet Running => HealthyOn - Pending(ActionKind.Start);

    /// <summary>Gets where it can continue without being started again.</summary>
    public NodeSet Steady => HealthyOn - ((Restarts.Nodes | Correction.WouldRestartOn) - Pinned);

    /// <summary>Gets whether it can be migrated live as it is now.</summary>
    public bool CanMigrate => MayMigrate && !Correction.CannotMigrate
        && Steady.Count == 1 && Steady == Active - OnFencedNodes && Pinned.IsEmpty
        && On(Steady.First).Pending is null or ActionKind.Start or ActionKind.MigrateTo or ActionKind.Probe;

    /// <summary>Gets where it can stay promoted without being promoted again.</summary>
    public NodeSet SteadyPromoted =>
        (Steady & Promoted) - ((Demotions.Nodes | Correction.WouldDemoteOn) - PinnedPromoted);

    /// <summary>Returns the report of a node in <see cref="RecordedOn"/>.</summary>
    public ResourceObservation On(int node) => _seen![node]!;

    /// <summary>Returns whether it has started on a node, and has not failed there.</summary>
    public bool RunsOn(int node) => HealthyOn.Has(node) && On(node).Pending != ActionKind.Start;

    /// <summary>Returns where an action of a kind is pending.</summary>
    public NodeSet Pending(ActionKind kind)
    {
        var nodes = NodeSet.None;
        foreach (var node in RecordedOn)
        {
            if (On(node).Pending == kind)
            {
                nodes |= NodeSet.Of(node);
            }
        }

        return nodes;
    }

    public void Record(ResourceObservation seen, int node, int nodes)
    {
        var here = NodeSet.Of(node);
        Reported |= here;
        if (seen.State != ObservedState.Unknown)
        {
            Known |= here;
        }
        else if (seen.Claimed)
        {
            Claimed |= here;
        }

        if (seen is
            {
                State: ObservedState.Stopped or ObservedState.Unknown, Pending: null, LastFailure: null,
                FailureCount: 0, SinceFailedStart: null, YieldsRole: false,
                Unfit: null, LeftAt: null, Utilization: null, PromotionScore: null, MustRestart: false,
            })
        {
            return;
        }

        RecordedOn |= here;
        _seen ??= new ResourceObservation?[nodes];
        _seen[node] = seen;
    }
}
