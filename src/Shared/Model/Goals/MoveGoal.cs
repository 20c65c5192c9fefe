using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>
/// A resource or group runs on a node, or on another one than before. Of a clone it is the promoted role that moves.
/// </summary>
/// <param name="move">The request.</param>
/// <param name="before">The status before the request.</param>
public sealed class MoveGoal(MoveRequest move, GetStatusResponse before) : Goal($"Moving {move.Resource}")
{
    /// <summary>Returns where a resource runs, or a clone is promoted.</summary>
    public static IEnumerable<string> PlacesOf(ResourceStatus resource) => resource.Instances
        .Where(instance => instance.State == RunState.Started && (instance.Promoted || !resource.Cloned))
        .Select(instance => instance.Node);

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) =>
        Late(status).Select(Where).FirstOrDefault() ?? Pending(status, PendingKind.Move, [move.Resource])?.Message;

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook)
    {
        var members = outlook.Status.Of([move.Resource]).ToList();
        var obstacle = outlook.AgainstMove(move.Resource);
        if (obstacle is null && Late(outlook.Status).FirstOrDefault() is { } late
            && !members.Exists(member => outlook.ActionsOf(member.Name).Any()))
        {
            obstacle = members.Select(member => outlook.HeldUp(member.Name)).OfType<string>().FirstOrDefault()
                ?? (late.Nodes.Count == 0
                    ? outlook.WhyIdle(late.Name)
                    : $"{Where(late)}, and nothing moves it: {WhyDropped(outlook.Status)}");
        }

        return obstacle is null ? [] : members.SelectMany(FailuresOf).Prepend(obstacle);
    }

    private static string Where(ResourceStatus resource) => resource.Cloned
        ? $"{resource.Name} is promoted on {string.Join(", ", PlacesOf(resource).DefaultIfEmpty("no node"))}"
        : StateOf(resource);

    /// <summary>A resource goes back if something that must run with it fails on the destination.</summary>
    private string WhyDropped(GetStatusResponse status) => (
        from resource in status.Resources
        from failure in resource.Failures.Except(before.Of([resource.Name]).SelectMany(old => old.Failures))
        where move.Node.Length == 0 || failure.Node == move.Node
        select $"meanwhile, {failure.Operation} of {resource.Name} failed on {failure.Node}: {failure.Reason}")
        .FirstOrDefault("the request was cancelled or replaced");

    /// <summary>Of a group the first member counts, and those that ran: one that is disabled never arrives.</summary>
    private IEnumerable<ResourceStatus> Late(GetStatusResponse status) =>
        status.Of([move.Resource]).Where((resource, index) =>
        {
            var left = before.Of([resource.Name]).SelectMany(PlacesOf).ToList();
            return (index == 0 || left.Count > 0)
                && !PlacesOf(resource).Any(node => move.Node.Length > 0 ? node == move.Node : !left.Contains(node));
        });
}
