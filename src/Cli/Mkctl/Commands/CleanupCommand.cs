using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl cleanup</c>: forgets failures.</summary>
internal sealed class CleanupCommand : ClusterCommand
{
    private readonly Argument<string[]> _resources = new("RESOURCE")
    {
        Description = "Resources and groups. Default: all that have failures.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _node = new("--node")
    {
        Description = "Only on this node. Default: all nodes.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _isStopped = new("--i-know-it-is-stopped")
    {
        Description = "Take it as stopped on --node without asking its agent. If it still runs there, data is lost.",
    };

    /// <summary>Creates the command.</summary>
    public CleanupCommand(CommandEnvironment environment)
        : base("cleanup", "Clear failures of resources, and check them again.", environment)
    {
        Add(_resources);
        Add(_node);
        Add(_isStopped);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl cleanup web", "Lets the cluster start it again after you have fixed the cause."),
        ("mkctl cleanup", "All failures of all resources."),
        ("mkctl cleanup web --node vapp2", "Failures on vapp2 alone."),
        ("mkctl cleanup web --node vapp2 --i-know-it-is-stopped", "If its agent can no longer stop it there."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_isStopped) && (session.OptionalValue(_resources) is not [_] || session.Value(_node) is null))
        {
            throw new CommandFailure(
                ExitCodes.Usage, "--i-know-it-is-stopped needs one RESOURCE and --node.", "mkctl cleanup --help");
        }

        var names = session.OptionalValue(_resources) is { Length: > 0 } given
            ? given
            : await FailedAsync(session, cancellation);
        var request = new CleanupRequest
        {
            Resource = names.FirstOrDefault(string.Empty),
            OtherResources = { names.Skip(1) },
            Node = session.Value(_node) ?? string.Empty,
            ConfirmStopped = session.Value(_isStopped),
        };
        var total = new CleanupResponse();
        if (names.Length > 0)
        {
            var answer = await session.CallAsync(
                $"Cleaning up {names[0]}",
                (invoker, options) => new OperationService.OperationServiceClient(invoker)
                    .CleanupAsync(request, options),
                cancellation);
            total.Forgotten = answer.Forgotten;
        }

        session.Print(
            total, names.Select(name => $"Resource/{name}"), () => session.Out.WriteLine(Sentence(names, total)));
        return ExitCodes.Ok;
    }

    private static string Sentence(string[] names, CleanupResponse total) => (names, total.Forgotten) switch
    {
        ([], _) => "No resource has failures.",
        ([var name], 0) => $"{name} had no failures.",
        ([var name], 1) => $"1 failure of {name} cleared.",
        ([var name], var count) => $"{count} failures of {name} cleared.",
        (_, var count) => $"{count} failures of {names.Length} resources cleared.",
    };

    private static async Task<string[]> FailedAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Asking which resources have failed", cancellation);
        return [.. status.Resources.Where(resource => resource.Failures.Count + resource.FencedForStop.Count > 0
            || resource.State == RunState.Failed)
            .Select(resource => resource.Name)];
    }
}
