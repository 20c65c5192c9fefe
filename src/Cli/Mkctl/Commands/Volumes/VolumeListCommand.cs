using Microkernel.Cli.CommandLine;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl volume list</c>.</summary>
internal sealed class VolumeListCommand : ClusterCommand
{
    /// <summary>Creates the command.</summary>
    public VolumeListCommand(CommandEnvironment environment)
        : base("list", "List the volumes, including the data that deleted ones have left.", environment)
    {
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl volume list", "PRIMARY is the host that can write to a volume now."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var rows =
            from pool in storage.Pools
            let declared = storage.VolumesIn(pool.Name).Select(volume => volume.Name()).ToList()
            from name in declared.Union(pool.Stored).Order(StringComparer.Ordinal)
            let users = Storage.CopiesOf(storage.Status, name).Where(copy => copy.IsInUse).Select(copy => copy.Node)
            // A growth is allocated before the volume can use it.
            let usable = Storage.CopiesOf(storage.Status, name).Find(copy => copy.IsComplete)?.SizeMiB
            select new object?[]
            {
                name, pool.Name, usable ?? pool.Nodes.Max(node => pool.On(node)?.Volumes.GetValueOrDefault(name)),
                UseOf(storage.Status, name), users.Any() ? string.Join(',', users) : null,
                declared.Contains(name) ? StateOf(storage.Status, name) : "deleted, data kept",
            };
        return Listing.Print(session, ["volume", "pool", "size", "used", "primary", "state"], [.. rows]);
    }

    private static string? UseOf(GetStatusResponse status, string volume) =>
        status.Nodes.Where(node => node.IsPresent()).Select(node => node.Volumes.GetValueOrDefault(volume))
            .FirstOrDefault(copy => copy is { HasUsedPercent: true }) is { } mounted
            ? $"{mounted.UsedPercent}%"
            : null;

    private static string StateOf(GetStatusResponse status, string volume) =>
        status.Problems.FirstOrDefault(problem => problem.About is { Kind: "Resource" } about
            && about.Name == volume)?.Code
        ?? Storage.CopiesOf(status, volume) switch
        {
            [] => "stopped",
            var copies => $"{copies.Count(copy => copy.IsComplete)} of 2 copies",
        };
}
