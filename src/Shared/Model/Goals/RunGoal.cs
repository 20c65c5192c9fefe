using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Resources and groups serve, by their verdicts; of a clone one instance is enough.</summary>
public class RunGoal(string doing, IReadOnlyList<string> names) : Goal(doing)
{
    /// <summary>A start can succeed although its process ends at once; the first monitor sees that by then.</summary>
    private static readonly TimeSpan Probation = TimeSpan.FromSeconds(1);

    /// <summary>One that has failed before may only be between two failures.</summary>
    private static readonly TimeSpan ProbationAfterFailures = TimeSpan.FromSeconds(10);

    /// <summary>Gets the resources and groups.</summary>
    protected IReadOnlyList<string> Names => names;

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) =>
        status.Of(names).Select(resource => Missing(resource, status)).OfType<string>().FirstOrDefault() is { } late
            ? late
        : names.FirstOrDefault(name => !status.Of([name]).Any()) is { } absent ? $"{absent} is not declared"
        : null;

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) => outlook.Status.Of(names)
        .Where(resource => IsStuck(resource, [.. outlook.ActionsOf(resource.Name)]))
        .SelectMany(resource => FailuresOf(resource).Prepend(resource.State switch
        {
            RunState.Stopped => outlook.WhyIdle(resource.Name),
            RunState.Started => VerdictOn(resource),
            _ => outlook.HeldUp(resource.Name) ?? StateOf(resource),
        }));

    /// <inheritdoc/>
    public override IEnumerable<string> Affected(Outlook outlook) => outlook.Following(outlook.Status.Of(names));

    private static string? Missing(ResourceStatus resource, GetStatusResponse status) =>
        resource.State != RunState.Started ? StateOf(resource)
        : resource.Managed && !resource.EffectiveAvailability().Serves() ? VerdictOn(resource)
        : IsOnProbation(resource, status) ? $"{resource.Name} has only just started"
        : null;

    private static bool IsOnProbation(ResourceStatus resource, GetStatusResponse status) =>
        resource is { Verdict: not null, Since: { } since } && (status.Time - since).ToTimeSpan().Duration()
            < (resource.Failures.Any(one => one.Operation != "probe") ? ProbationAfterFailures : Probation);

    private static string VerdictOn(ResourceStatus resource) =>
        $"{resource.Name} is {resource.Verdict.Availability.Word()}: {resource.Verdict.Reason}";

    private static bool IsStuck(ResourceStatus resource, List<PlannedAction> actions) => resource.State switch
    {
        RunState.Stopped => !actions.Exists(action => action.Operation == "start"),
        RunState.Failed or RunState.Unclean => actions.Count == 0,
        RunState.Started => resource.Verdict is { Availability: Availability.Down, Transient: false },
        _ => false,
    };
}
