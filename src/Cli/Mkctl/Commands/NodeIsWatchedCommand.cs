using Microkernel.Cli.CommandLine;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl node is-watched</c>: for the unit that drains a host before its core is stopped.</summary>
internal sealed class NodeIsWatchedCommand : ClusterCommand
{
    /// <summary>Creates the command.</summary>
    public NodeIsWatchedCommand(CommandEnvironment environment)
        : base("is-watched", "Succeed if another node would fence this one when its core stops.", environment) =>
        Hidden = true;

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl node is-watched", "Prints nothing; the answer is the exit code.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Asking for the nodes", cancellation);
        var hosts = status.Nodes.Where(node => !node.Witness && node.IsPresent())
            .ToList();
        var isWatched = status is { Quorate: true, Maintenance: false } && hosts.Count > 1
            && hosts.Exists(node => node.Name == status.Node && !node.Maintenance);
        return isWatched ? ExitCodes.Ok : ExitCodes.Failed;
    }
}
