using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>
/// The difference between the current and the target state of an instance, and the steps between them.
/// </summary>
internal sealed class InstanceChange
{
    public InstanceChange(Instance instance, TargetPlacement target)
    {
        var state = target.State;
        Instance = instance;
        Target = target.NodesOf(instance, false);
        TargetRole = target.NodesOf(instance, true);
        Restarts = instance.Restarts;
        Demotions = instance.Demotions;
        Present = (instance.Active & state.Reachable) - instance.Pinned;
        PresentRole = (instance.Promoted & state.Reachable) - instance.PinnedPromoted;
        Probes = instance.Unprobed | (instance.Pending(ActionKind.Probe) & state.Reachable);
        IsLive = instance.CanMigrate && Target.Any && Target != instance.Steady;
        var allowed = target.Model.CandidatesOf(instance, false).Allowed;
        ProbesBeforeStops = state.IsStopping ? Probes & instance.Claimed : Probes;
        IsForced = (instance.Unprobed & ProbesBeforeStops).IsEmpty
            && (instance.Active - instance.Pinned - (instance.Steady & allowed)).Any;
    }

    public Instance Instance { get; }

    /// <summary>
    /// Gets the probes that stops wait for. When the whole cluster stops, a node that cannot be probed must not keep
    /// the others running, unless it has a claim.
    /// </summary>
    public NodeSet ProbesBeforeStops { get; }

    public NodeSet Target { get; }

    public NodeSet TargetRole { get; }

    /// <summary>
    /// Gets or sets where it is stopped even if it is placed there, for its own sake or that of a dependency.
    /// </summary>
    public NodeReasons Restarts { get; set; }

    public NodeReasons Demotions { get; set; }

    /// <summary>Gets or sets whether it is migrated live from its one node to its target.</summary>
    public bool IsLive { get; set; }

    /// <summary>Gets or sets whether it has to stop whatever any probe may find.</summary>
    public bool IsForced { get; set; }

    public NodeSet Stops => (Present - Target) | (Present & Restarts.Nodes);

    public NodeSet Starts => Target - Instance.Pinned - (Present - Stops);

    public NodeSet Demotes => (PresentRole - TargetRole) | (PresentRole & (Stops | Demotions.Nodes));

    public NodeSet Promotes => TargetRole - Instance.PinnedPromoted - (PresentRole - Demotes);

    /// <summary>Gets its steps, for each node that has any.</summary>
    public List<Copy> Copies { get; } = [];

    /// <summary>
    /// Gets where it is probed. Probes come by the thousand and wait for nothing, so they are no steps.
    /// </summary>
    public NodeSet Probes { get; }

    /// <summary>Gets where it is active and can be acted on.</summary>
    private NodeSet Present { get; }

    private NodeSet PresentRole { get; }

    /// <summary>Returns where it is there, or in its role, from the first step of the transition to the last.</summary>
    public NodeSet Kept(bool isRole) => isRole ? TargetRole - Promotes - Instance.Pending(ActionKind.Promote)
        : IsLive ? Target : Target - Starts - Instance.Pending(ActionKind.Start);

    public Copy? Find(int node)
    {
        foreach (var copy in Copies)
        {
            if (copy.Node == node)
            {
                return copy;
            }
        }

        return null;
    }

    public Copy On(int node)
    {
        if (Find(node) is not { } copy)
        {
            copy = new Copy(node);
            Copies.Add(copy);
        }

        return copy;
    }
}

/// <summary>The steps of an instance on one node; each is null where it is not taken.</summary>
internal sealed class Copy(int node)
{
    public int Node => node;

    /// <summary>Gets or sets the step that is under way.</summary>
    public Step? Busy { get; set; }

    /// <summary>Gets or sets the step after which it is surely not promoted: a demotion, a stop or a fencing.</summary>
    public Step? Demoted { get; set; }

    /// <summary>Gets or sets the step after which it is surely not active: a stop or a fencing.</summary>
    public Step? Stopped { get; set; }

    /// <summary>Gets or sets the step from which it uses capacity: a start, or the first half of a migration.</summary>
    public Step? Entering { get; set; }

    /// <summary>Gets or sets the step after which it runs there and nowhere that it should not.</summary>
    public Step? Started { get; set; }

    public Step? Promoted { get; set; }

    /// <summary>Returns the step that completes the action that an ordering names.</summary>
    public Step? After(ActionKind action) => action switch
    {
        ActionKind.Start => Started,
        ActionKind.Stop => Stopped,
        ActionKind.Promote => Promoted,
        _ => Demoted,
    };
}
