using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>An action, and the probes and steps that it waits for.</summary>
internal sealed class Step(ActionKind kind, Instance? instance, int node, Reason reason)
{
    public ActionKind Kind => kind;

    /// <summary>Gets what is acted on; null for a fencing.</summary>
    public Instance? Instance => instance;

    public int Node => node;

    public Reason Reason => reason;

    /// <summary>Gets the other node of a live migration; else -1.</summary>
    public int Peer { get; init; } = -1;

    public bool IsUnderWay { get; init; }

    /// <summary>Gets the steps that it waits for; null: none.</summary>
    public List<(Step Step, DependencyStrength Strength)>? Waits { get; private set; }

    /// <summary>Gets the probes that it waits for; null: none.</summary>
    public List<(Instance Instance, NodeSet Nodes)>? Probes { get; private set; }

    /// <summary>Gets or sets why it is left out of the plan: no step of this plan removes the obstacle.</summary>
    public Reason? Obstacle { get; set; }

    /// <summary>Gets or sets a temporary obstacle, with which it is planned but not dispatched yet.</summary>
    public Reason? HeldBy { get; set; }

    public Visit Visit { get; set; }

    /// <summary>Gets or sets its number in the plan; 0 while it has none.</summary>
    public int Id { get; set; }

    /// <summary>Makes it wait for another step, if there is one. A step that is under way waits for nothing.</summary>
    public void Await(Step? other, DependencyStrength strength)
    {
        if (other is not null && other != this && !IsUnderWay)
        {
            Waits ??= [];
            Waits.Add((other, strength));
        }
    }

    /// <summary>Makes it wait for the probes of an instance on some nodes.</summary>
    public void AwaitProbes(InstanceChange of, NodeSet scope)
    {
        if (of.Probes.Meets(scope) && !IsUnderWay)
        {
            Probes ??= new(1);
            Probes.Add((of.Instance, of.Probes & scope));
        }
    }
}

/// <summary>How strongly a step depends on another. A cycle is broken at its weakest dependency.</summary>
internal enum DependencyStrength
{
    /// <summary>Only if the other happens: an optional order, or the usual sequence.</summary>
    Optional,

    /// <summary>The last instance of a clone waits for another. If this is dropped, the instance is pinned.</summary>
    Replacement,

    /// <summary>A mandatory order that involves a stop or a demotion.</summary>
    Order,

    /// <summary>The order in which things were started.</summary>
    History,

    /// <summary>It is never dropped.</summary>
    Safety,
}

/// <summary>How far the sequencing has come with a step.</summary>
internal enum Visit
{
    NotYet,
    OnPath,
    Done,
}
