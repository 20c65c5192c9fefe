using Microkernel.Cli.Commands.Changes;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Resources and groups run; of a clone one instance is enough.</summary>
internal class RunGoal(string doing, IReadOnlyList<string> names) : Goal(doing)
{
    /// <summary>Gets the resources and groups.</summary>
    protected IReadOnlyList<string> Names => names;

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) =>
        status.Of(names).FirstOrDefault(resource => resource.State != RunState.Started) is { } late ? StateOf(late)
        : names.FirstOrDefault(name => !status.Of([name]).Any()) is { } absent ? $"{absent} is not declared"
        : null;

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) => outlook.Status.Of(names)
        .Where(resource => resource.State != RunState.Started
            && IsStuck(resource, [.. outlook.ActionsOf(resource.Name)]))
        .SelectMany(resource => FailuresOf(resource).Prepend(
            resource.State == RunState.Stopped
                ? outlook.WhyIdle(resource.Name)
                : outlook.HeldUp(resource.Name) ?? StateOf(resource)));

    private static bool IsStuck(ResourceStatus resource, List<PlannedAction> actions) => resource.State switch
    {
        RunState.Stopped => !actions.Exists(action => action.Operation == "start"),
        RunState.Failed or RunState.Unclean => actions.Count == 0,
        _ => false,
    };
}
