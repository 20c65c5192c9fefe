using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl refresh</c>: has resources probed again.</summary>
internal sealed class RefreshCommand : ClusterCommand
{
    private readonly Argument<string?> _resource = new("RESOURCE")
    {
        Description = "Resource or group. Default: all.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _node = new("--node")
    {
        Description = "Only on this node. Default: all nodes.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public RefreshCommand(CommandEnvironment environment)
        : base("refresh", "Probe resources again, and accept the state that is found.", environment)
    {
        Add(_resource);
        Add(_node);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl refresh web", "After web was started or stopped by hand on some node."),
        ("mkctl refresh --node vapp2", "All resources on vapp2."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request =
            new RefreshRequest { Resource = session.OptionalValue(_resource) ?? "", Node = session.Value(_node) ?? "" };
        var what = request.Resource.Length > 0 ? request.Resource : "all resources";
        var answer = await session.CallAsync(
            $"Refreshing {what}",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).RefreshAsync(request, options),
            cancellation);
        var where = request.Node.Length > 0 ? request.Node : "all nodes";
        session.Print(
            answer, request.Resource.Length > 0 ? [$"Resource/{request.Resource}"] : [],
            () => session.Out.WriteLine($"The cluster probes {what} on {where}; follow it with 'mkctl status'."));
        return ExitCodes.Ok;
    }
}
