using Microkernel.Cli.Commands.Changes;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Resources and groups have stopped, and run again.</summary>
/// <param name="doing">What the command does.</param>
/// <param name="names">The resources and groups.</param>
/// <param name="before">The status before the request.</param>
/// <param name="revision">The revision from which on a status knows of the request.</param>
internal sealed class RestartGoal(string doing, IReadOnlyList<string> names, GetStatusResponse before, long revision)
    : RunGoal(
        doing, [.. before.Of(names).Where(resource => resource.Nodes.Count > 0).Select(resource => resource.Name)])
{
    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) =>
        status.Revision < revision ? $"{status.Node} does not know of it yet"
            : Pending(status, PendingKind.Restart, names)?.Message ?? base.Missing(status) ?? Untouched(status);

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) => outlook.Status.Revision < revision ? []
        : Pending(outlook.Status, PendingKind.Restart, names) is { } pending ? pending.Obstacle.Length > 0
            ? [pending.Obstacle]
            : []
        : base.Obstacles(outlook).Concat(new[] { Untouched(outlook.Status) }.OfType<string>());

    private string? Untouched(GetStatusResponse status) => status.Of(Names).FirstOrDefault(resource =>
        resource.State == RunState.Started
        && before.Of([resource.Name]).Any(old => Equals(old.Since, resource.Since))) is { } same
        ? $"{same.Name} has not stopped: the request was cancelled"
        : null;
}
