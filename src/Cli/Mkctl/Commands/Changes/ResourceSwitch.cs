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
/// <param name="Target">What is to become of the named resources.</param>
/// <param name="Doing">What the command does, as "Starting".</param>
/// <param name="Undo">The command that takes it back; null where nothing can stay pending.</param>
internal sealed record ResourceSwitch(
    string Name, string Description, string Verb, IReadOnlyList<(string Line, string Remark)> Examples,
    Action<V1.Object> Set, ResourceTarget Target, string Doing, string? Undo = null)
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
        ResourceTarget.Started, "Starting", "mkctl disable");

    /// <summary>Gets <c>mkctl disable</c>.</summary>
    public static ResourceSwitch Disable { get; } = new(
        "disable", "Stop a resource or group, and keep it stopped until it is enabled.", "disabled",
        [
            ("mkctl disable web", "Stops web, unless something that runs depends on it."),
            ("mkctl disable web --force", "Also stops the resources that depend on it."),
            ("mkctl disable web --dry-run", "Shows what else would stop or move."),
        ],
        changed =>
        {
            changed.SetTargetRole(TargetRole.Stopped);
            Holds.TakeOver(changed, "targetRole");
        },
        ResourceTarget.Stopped, "Stopping", "mkctl enable");

    /// <summary>Gets <c>mkctl manage</c>.</summary>
    public static ResourceSwitch Manage { get; } = new(
        "manage", "Let the cluster start, stop and move a resource or group again.", "managed",
        [("mkctl manage web", "Undoes 'mkctl unmanage web'.")],
        changed => changed.SetManaged(null), ResourceTarget.Managed, "Managing");

    /// <summary>Gets <c>mkctl unmanage</c>.</summary>
    public static ResourceSwitch Unmanage { get; } = new(
        "unmanage", "Keep monitoring a resource or group, but do not start, stop or move it.",
        "unmanaged",
        [("mkctl unmanage web", "Before you start or stop web by hand.")],
        changed =>
        {
            changed.SetManaged(false);
            Holds.TakeOver(changed, "managed");
        },
        ResourceTarget.Unmanaged, "Unmanaging");
}
