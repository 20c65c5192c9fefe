using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>
/// The state that a command is to bring about. The same goal is checked against the plan before the change, and against
/// the cluster after it.
/// </summary>
/// <param name="doing">What the command does, as "Moving web".</param>
public abstract class Goal(string doing)
{
    /// <summary>Gets what the command does.</summary>
    public string Doing => doing;

    /// <summary>Gets the command that takes the request back.</summary>
    public required string Undo { get; init; }

    /// <summary>Gets whether a wait includes what the change sets in motion for other resources.</summary>
    public bool AwaitsOthers { get; init; } = true;

    /// <summary>Gets whether a node leaves, so that a shutdown lock keeps its resources down on purpose.</summary>
    public bool IsLeave { get; init; }

    /// <summary>
    /// Gets what tells why the cluster puts the request off until something has ended by itself; null when it does not.
    /// </summary>
    public Func<GetStatusResponse, string?> Postponed { get; init; } = _ => null;

    /// <summary>Gets what tells why the goal, once reached, is not safe to rely on; null when it is.</summary>
    public Func<GetStatusResponse, string?> Risk { get; init; } = _ => null;

    /// <summary>Gets what tells whether the request is of use even though an obstacle stays.</summary>
    public Func<GetStatusResponse, bool> HelpsAnyway { get; init; } = _ => false;

    /// <summary>Returns what is not so yet; null when all is.</summary>
    public abstract string? Missing(GetStatusResponse status);

    /// <summary>Returns, a sentence each, what is not so and what no action of the plan brings about.</summary>
    public abstract IEnumerable<string> Obstacles(Outlook outlook);

    /// <summary>Returns the instances whose planned actions a wait includes.</summary>
    public virtual IEnumerable<string> Affected(Outlook outlook) =>
        outlook.Plan.Actions.Select(action => action.Resource).Where(resource => resource.Length > 0);

    /// <summary>Tells whether the obstacles stay until somebody acts.</summary>
    public virtual bool IsDecided(Outlook outlook) => outlook.KnowsWhereToRun;

    /// <summary>Returns how a resource stands, as "web is stopping on vapp1".</summary>
    protected static string StateOf(ResourceStatus resource) =>
        $"{resource.Name} is {resource.State.ToString().ToLowerInvariant()}"
            + (resource.Nodes.Count > 0 ? $" on {string.Join(", ", resource.Nodes)}" : string.Empty);

    /// <summary>Returns what the agent said when a resource failed, a line for each node.</summary>
    protected static IEnumerable<string> FailuresOf(ResourceStatus resource) =>
        resource.Failures.Select(
            failure => $"{failure.Operation} of {resource.Name} failed on {failure.Node}: {failure.Reason}");

    /// <summary>Returns the request of a kind that is pending for any of some names.</summary>
    protected static PendingRequest? Pending(GetStatusResponse status, PendingKind kind, IEnumerable<string> names) =>
        status.Pending.FirstOrDefault(pending => pending.Kind == kind && names.Contains(pending.About.Name));
}
