using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Some instances are no longer active, or no longer promoted, where they are.</summary>
/// <param name="doing">What the command does.</param>
/// <param name="which">Tells whether an instance is one of them.</param>
public sealed class EndGoal(string doing, Func<ResourceStatus, InstanceStatus, bool> which) : Goal(doing)
{
    /// <summary>Gets whether a demotion is enough.</summary>
    public bool IsOfRole { get; init; }

    /// <summary>
    /// Gets what tells what is missing where the goal is more than their end, as that a node is offline.
    /// </summary>
    public Func<GetStatusResponse, string?>? Whole { get; init; }

    /// <summary>Gets what lists the obstacles that are no instance of the status.</summary>
    public Func<GetStatusResponse, IEnumerable<string>> OtherObstacles { get; init; } = _ => [];

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) => Whole is not null
        ? Postponed(status) ?? Whole(status)
        : Instances(status).Select(one => $"{one.Name} is {one.State.ToString().ToLowerInvariant()} on {one.Node}")
            .FirstOrDefault();

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) => Postponed(outlook.Status) is { } why
        ? [why]
        : Instances(outlook.Status).Where(instance => !Ends(instance, outlook))
            .Select(instance => outlook.WhyStays(instance.Name, instance.Node)).Concat(OtherObstacles(outlook.Status));

    /// <inheritdoc/>
    public override bool IsDecided(Outlook outlook) => outlook.KnowsWhatRuns && Postponed(outlook.Status) is null;

    private bool Ends(InstanceStatus instance, Outlook outlook) =>
        outlook.ActionsOf(Outlook.ResourceOf(instance.Name)).Concat(outlook.ActionsOf(string.Empty)).Any(action =>
            action.Node == instance.Node
            && (action.Operation is "stop" or "fence" || (IsOfRole && action.Operation == "demote")));

    private IEnumerable<InstanceStatus> Instances(GetStatusResponse status) =>
        status.Resources.SelectMany(resource => resource.Instances.Where(instance => which(resource, instance)));
}
