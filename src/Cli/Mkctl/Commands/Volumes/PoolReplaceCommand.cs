using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl pool replace</c>.</summary>
internal sealed class PoolReplaceCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("POOL") { Description = "Name of the pool." };

    private readonly Argument<string> _disk = new("NODE=DISK") { Description = "The host and its new disk." };

    /// <summary>Creates the command.</summary>
    public PoolReplaceCommand(CommandEnvironment environment)
        : base("replace", "Give a host an empty disk in place of a lost one, and copy all volumes to it.", environment)
    {
        Add(_name);
        Add(_disk);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl pool replace fast vapp2=/dev/sdc", "The volumes stay in use meanwhile."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var pool = storage.PoolNamed(session.Value(_name));
        if (session.Value(_disk).Split('=', 2) is not [var node, ['/', ..] disk] || !pool.Nodes.Contains(node))
        {
            throw CommandFailure.Usage(
                _disk.Name, session.Value(_disk), $"{string.Join(" or ", pool.Nodes)}, '=' and the path of a disk");
        }

        var spec = new JobSpec { ReplaceDisk = new ReplaceDiskJob { Pool = pool.Name, Node = node, Disk = disk } };
        var job = await new JobClient(session).RunAsync(spec, cancellation);
        session.Print(job.Applied, [$"Resource/{pool.Name}"], () => session.Out.WriteLine(
            $"The volumes of {pool.Name} will be copied to {disk} on {node}; follow it with 'mkctl status'."));
        return ExitCodes.Ok;
    }
}
