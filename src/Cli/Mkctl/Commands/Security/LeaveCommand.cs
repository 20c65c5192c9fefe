using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Security;

/// <summary><c>mkctl leave</c>: takes a node out of its cluster.</summary>
internal sealed class LeaveCommand : ClusterCommand
{
    private readonly NodeArgument _node = new();

    /// <summary>Creates the command.</summary>
    public LeaveCommand(CommandEnvironment environment)
        : base(
            "leave", "Take a node out of the cluster: it no longer votes, and its certificates are revoked.",
            environment)
    {
        _node.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl leave vapp3", "Run 'mkctl standby vapp3' first, so that no resource runs there."),
        ("mkctl leave", "This host itself; then stop microkerneld and its drivers."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = await _node.ValueAsync(session, cancellation, mayBeRemote: true);
        var answer = await session.CallAsync(
            $"Taking {node} out",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).LeaveAsync(
                new LeaveRequest { Node = node }, options),
            cancellation);
        session.Print(
            answer, [$"Node/{node}"],
            () => session.Out.WriteLine($"{node} has left. Disable microkerneld and its drivers there."));
        return ExitCodes.Ok;
    }
}
