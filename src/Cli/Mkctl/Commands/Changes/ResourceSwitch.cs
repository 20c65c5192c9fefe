using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>What can be switched of a resource or group.</summary>
/// <param name="Name">Name of the command.</param>
/// <param name="Description">What it does.</param>
/// <param name="Verb">What the output says of what was switched.</param>
/// <param name="Examples">Lines to learn from.</param>
/// <param name="Set">Changes the object.</param>
/// <param name="GoalOf">What is to become of the named resources; null where the switch is all.</param>
internal sealed record ResourceSwitch(
    string Name, string Description, string Verb, IReadOnlyList<(string Line, string Remark)> Examples,
    Action<V1.Object> Set, Func<IReadOnlyList<string>, Goal>? GoalOf = null)
{
    /// <summary>Gets <c>mkctl enable</c>.</summary>
    public static ResourceSwitch Enable { get; } = new(
        "enable", "Let the cluster run a resource or group again.", "enabled",
        [
            ("mkctl enable web", "The cluster starts web where it fits best."),
            ("mkctl enable web db --wait", "Waits until both are running."),
        ],
        changed =>
        {
            // Unpromoted stays: it says in which role the resource runs, not whether.
            if (changed.TargetRole() == TargetRole.Stopped)
            {
                changed.SetTargetRole(TargetRole.Unspecified);
            }
        },
        names => new RunGoal(
            $"Starting {string.Join(", ", names)}", names)
        { Undo = $"mkctl disable {string.Join(' ', names)}" });

    /// <summary>Gets <c>mkctl disable</c>.</summary>
    public static ResourceSwitch Disable { get; } = new(
        "disable", "Stop a resource or group, and keep it stopped until it is enabled.", "disabled",
        [
            ("mkctl disable web", "Stops web and the resources that depend on it."),
            ("mkctl disable web --dry-run", "Shows what else would stop or move."),
        ],
        changed =>
        {
            changed.SetTargetRole(TargetRole.Stopped);
            Holds.TakeOver(changed, "targetRole");
        },
        names => new EndGoal($"Stopping {string.Join(", ", names)}", (resource, _) => names.Contains(resource.Name)
            || names.Contains(resource.Group))
        {
            Undo = $"mkctl enable {string.Join(' ', names)}",
            // No node is fenced for the failed stop of a resource that is not wanted.
            HelpsAnyway = status => status.Of(names).Any(resource => resource.State == RunState.Failed
                && resource.Failures.Any(failure => failure.Operation == "stop")),
        });

    /// <summary>Gets <c>mkctl manage</c>.</summary>
    public static ResourceSwitch Manage { get; } = new(
        "manage", "Let the cluster start, stop and move a resource or group again.", "managed",
        [("mkctl manage web", "Undoes 'mkctl unmanage web'.")],
        changed => changed.SetManaged(null));

    /// <summary>Gets <c>mkctl unmanage</c>.</summary>
    public static ResourceSwitch Unmanage { get; } = new(
        "unmanage", "Keep monitoring a resource or group, but do not start, stop or move it.",
        "unmanaged",
        [("mkctl unmanage web", "Before you start or stop web by hand.")],
        changed =>
        {
            changed.SetManaged(false);
            Holds.TakeOver(changed, "managed");
        });
}
