using Microkernel.Cli.Commands.Changes;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Goals;

/// <summary>Resources and groups are managed, or are not. More than their own switch decides that.</summary>
internal sealed class ManagedGoal(IReadOnlyList<string> names, bool managed)
    : Goal($"{(managed ? "Managing" : "Unmanaging")} {string.Join(", ", names)}")
{
    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) => Contrary(status).FirstOrDefault();

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook) => Contrary(outlook.Status);

    /// <inheritdoc/>
    public override bool IsDecided(Outlook outlook) => outlook.Status.Quorate;

    private IEnumerable<string> Contrary(GetStatusResponse status) =>
        status.Of(names).Where(resource => resource.Managed != managed)
            .Select(resource => !managed ? $"{resource.Name} is still managed"
                : status.Maintenance ? $"{resource.Name} stays unmanaged: the cluster is in maintenance"
                : $"{resource.Name} stays unmanaged: it{(resource.Group.Length > 0 ? $" or its group {resource.Group}" : string.Empty)} is unmanaged or in maintenance");
}
