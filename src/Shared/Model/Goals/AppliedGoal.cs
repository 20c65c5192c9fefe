using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>
/// The resources that manifests declare or place run, unless they are disabled; those and the pruned ones have stopped.
/// What the cluster leaves alone is not waited for.
/// </summary>
public sealed class AppliedGoal(IEnumerable<V1.Object> applied, IEnumerable<V1.Object> pruned)
    : Goal("Applying the manifests")
{
    private readonly HashSet<string> _names = [.. applied.Concat(pruned).SelectMany(ResourcesOf)];
    private readonly bool _isAboutResources = applied.Concat(pruned).All(item => ResourcesOf(item).Any());

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) =>
        Ending(status).Missing(status) ?? Running(status).Missing(status);

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) =>
        Ending(outlook.Status).Obstacles(outlook).Concat(Running(outlook.Status).Obstacles(outlook));

    /// <summary>An object that names no resource, as a Node or a File, may affect any.</summary>
    public override IEnumerable<string> Affected(Outlook outlook) => _isAboutResources
        ? outlook.Following(outlook.Status.Of([.. _names]))
        : base.Affected(outlook);

    /// <summary>Returns the resources and groups that an object declares or places.</summary>
    public static IEnumerable<string> ResourcesOf(V1.Object item) =>
        item.Resource is not null || item.Group is not null ? [item.Name()]
        : new[] { item.Location?.Resource, item.Colocation?.Resource, item.Order?.Then }.OfType<string>()
            .Where(name => name.Length > 0);

    private bool IsAwaited(ResourceStatus resource, GetStatusResponse status) =>
        (_names.Contains(resource.Name) || _names.Contains(resource.Group)) && (resource.Managed || resource.Deleted)
            && !status.Maintenance;

    private EndGoal Ending(GetStatusResponse status) =>
        new(Doing, (resource, _) => (resource.Disabled || resource.Deleted)
            && IsAwaited(resource, status))
        { Undo = Undo };

    private RunGoal Running(GetStatusResponse status) => new(
        Doing,
        [.. status.Resources.Where(resource => !resource.Disabled && !resource.Deleted && IsAwaited(resource, status))
            .Select(resource => resource.Name)])
    {
        Undo = Undo,
    };
}
