using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl pool list</c>.</summary>
internal sealed class PoolListCommand : ClusterCommand
{
    /// <summary>Creates the command.</summary>
    public PoolListCommand(CommandEnvironment environment)
        : base("list", "List the pools with their free space on each host.", environment)
    {
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl pool list", "A dash stands for a host on which the pool is not available."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var rows =
            from pool in storage.Pools
            from node in pool.Nodes
            let given = pool.Declared.Resource.Parameters
            let disk = given.GetValueOrDefault($"on.{node}.disk") ?? given.GetValueOrDefault("disk")
            select new object?[] { pool.Name, node, disk, pool.On(node)?.Size, pool.On(node)?.Free };
        return Listing.Print(session, ["pool", "node", "disk", "size", "free"], [.. rows]);
    }
}
