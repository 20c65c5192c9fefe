using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>
/// What nodes know by one name, and what is true of it where: a resource, an instance of a globally unique clone, or
/// all instances of any other clone. What it is on one node is a copy. Pending actions count as if they had succeeded,
/// but a stop or demotion only when it has.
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

    /// <summary>Gets the nodes that do not know, and may have run it when they last did.</summary>
    public NodeSet Claimed { get; private set; }

    /// <summary>Gets the nodes that said more of it than that it is stopped.</summary>
    public NodeSet Noted { get; private set; }

    /// <summary>Gets or sets where it has to be probed.</summary>
    public NodeSet Unprobed { get; set; }

    /// <summary>Gets or sets where it is active in whole or in part, or was when the node was lost.</summary>
    public NodeSet Active { get; set; }

    /// <summary>Gets or sets where a fencing ends it.</summary>
    public NodeSet Doomed { get; set; }

    /// <summary>Gets or sets where it is active, has not failed, and can be asked.</summary>
    public NodeSet Well { get; set; }

    /// <summary>Gets or sets where it may have the promoted role.</summary>
    public NodeSet Promoted { get; set; }

    /// <summary>Gets or sets where its stickiness counts.</summary>
    public NodeSet Home { get; set; }

    /// <summary>Gets or sets where it runs with a definition that only a restart changes.</summary>
    public NodeSet Outdated { get; set; }

    /// <summary>Gets or sets where it has to be reloaded.</summary>
    public NodeSet Reloads { get; set; }

    /// <summary>Gets or sets where it has to be stopped, even if it is placed there.</summary>
    public NodeReasons Restarts { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it has to be demoted, even if it is promoted there again.</summary>
    public NodeReasons Demotions { get; set; } = NodeReasons.None;

    /// <summary>
    /// Gets or sets where a placement that was tried would restart it, so that it is placed as if it had to begin.
    /// </summary>
    public NodeSet Shaken { get; set; }

    /// <summary>Gets or sets the same of its promoted role.</summary>
    public NodeSet ShakenRole { get; set; }

    /// <summary>Gets or sets where nothing is done with it.</summary>
    public NodeReasons Frozen { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it is not stopped, as it carries something that is left alone.</summary>
    public NodeReasons Carrying { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it is not demoted, for the same reason.</summary>
    public NodeSet CarryingPromoted { get; set; }

    /// <summary>Gets or sets whether something that is left alone needs one of its copies, whichever.</summary>
    public bool NeedsRelief { get; set; }

    /// <summary>Gets or sets where its stickiness keeps the score of what it follows from falling below 0.</summary>
    public NodeSet Supporting { get; set; }

    /// <summary>Gets or sets where it was found to leave, so that it supports nothing.</summary>
    public NodeSet Leaving { get; set; }

    /// <summary>Gets or sets where failures or a shutdown lock keep it from running.</summary>
    public NodeReasons Bans { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where failures keep it from being promoted.</summary>
    public NodeReasons RoleBans { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets where it may continue, but not begin.</summary>
    public NodeReasons Closed { get; set; } = NodeReasons.None;

    /// <summary>Gets or sets why it shall run nowhere; null where it shall run.</summary>
    public Reason? Halt { get; set; }

    /// <summary>Gets or sets the node that may run it and is neither asked nor fenced, as a reason to wait.</summary>
    public Reason? Hidden { get; set; }

    /// <summary>
    /// Gets or sets <see cref="Hidden"/>, where that keeps it from being started and not only from being promoted.
    /// </summary>
    public Reason? StartWaits { get; set; }

    /// <summary>Gets or sets whether it has failed anywhere in a way that counts.</summary>
    public bool HasFailures { get; set; }

    public bool MayMigrate { get; set; }

    /// <summary>
    /// Gets or sets the node that a live migration has left, where its remainder has to be stopped; or -1.
    /// </summary>
    public int MigratedFrom { get; set; } = -1;

    /// <summary>Gets or sets the node that a live migration has set out for and not ended on; or -1.</summary>
    public int Destination { get; set; } = -1;

    /// <summary>
    /// Gets or sets what it needs of a node, by <see cref="ClusterState.Capacities"/>; null: nothing.
    /// </summary>
    public int[]? Needs { get; set; }

    /// <summary>Gets or sets where it stays as it is, whatever is placed.</summary>
    public NodeSet Held { get; set; }

    /// <summary>Gets or sets where it stays promoted, whatever is placed.</summary>
    public NodeSet HeldPromoted { get; set; }

    /// <summary>Gets where it is well and its start has ended.</summary>
    public NodeSet Running => Well - Pending(ActionKind.Start);

    /// <summary>Gets where it can continue without being started again.</summary>
    public NodeSet Steady => Well - ((Restarts.Nodes | Shaken) - Held);

    /// <summary>Gets whether it can be migrated live as it is now.</summary>
    public bool CanMigrate => MayMigrate && Steady.Count == 1 && Steady == Active - Doomed && Held.IsEmpty
        && On(Steady.First).Pending is null or ActionKind.Start or ActionKind.MigrateTo or ActionKind.Probe;

    public NodeSet SteadyPromoted => (Steady & Promoted) - ((Demotions.Nodes | ShakenRole) - HeldPromoted);

    /// <summary>Returns what a node of <see cref="Noted"/> said.</summary>
    public ResourceObservation On(int node) => _seen![node]!;

    /// <summary>Returns where an action of a kind is pending.</summary>
    public NodeSet Pending(ActionKind kind)
    {
        var nodes = NodeSet.None;
        foreach (var node in Noted)
        {
            if (On(node).Pending == kind)
            {
                nodes |= NodeSet.Of(node);
            }
        }

        return nodes;
    }

    public void Note(ResourceObservation seen, int node, int nodes)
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
                FailureCount: 0,
                Unfit: null, LeftAt: null, Utilization: null, PromotionScore: null, MustRestart: false,
            })
        {
            return;
        }

        Noted |= here;
        (_seen ??= new ResourceObservation?[nodes])[node] = seen;
    }
}
