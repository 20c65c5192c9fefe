using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl pool grow</c>.</summary>
internal sealed class PoolGrowCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("POOL") { Description = "Name of the pool." };

    /// <summary>Creates the command.</summary>
    public PoolGrowCommand(CommandEnvironment environment)
        : base("grow", "Let a pool use the space that its disks have gained.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl pool grow fast", "Run it when the RAID, partition or LUN is larger on both hosts."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var pool = (await StorageCalls.ReadAsync(session, cancellation)).PoolNamed(session.Value(_name));
        pool.RequireWhole();
        var rows = new List<object?[]>();
        foreach (var node in pool.Nodes)
        {
            var request = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-grow" };
            var answer = await StorageCalls.InstructAsync(session, request, cancellation);
            var sizeMiB = long.TryParse(answer.Results.GetValueOrDefault("size-mib"), out var size)
                ? size
                : throw new CommandFailure(ExitCodes.Failed, $"The driver on {node} is too old.", "Upgrade it.");
            rows.Add([pool.Name, node, sizeMiB, sizeMiB - pool.On(node)!.Size]);
        }

        return Listing.Print(session, ["pool", "host", "size", "gained"], rows);
    }
}
