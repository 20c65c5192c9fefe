using System.CommandLine;
using Microkernel.Cli.CommandLine;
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

    /// <summary>Creates the command.</summary>
    public CleanupCommand(CommandEnvironment environment)
        : base("cleanup", "Clear failures of resources, and check them again.", environment)
    {
        Add(_resources);
        Add(_node);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl cleanup web", "Lets the cluster start it again after you have fixed the cause."),
        ("mkctl cleanup", "All failures of all resources."),
        ("mkctl cleanup web --node vapp2", "Failures on vapp2 alone."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var names = session.OptionalValue(_resources) is { Length: > 0 } given
            ? given
            : await FailedAsync(session, cancellation);
        var total = new CleanupResponse();
        // All in one call; a core of an earlier version takes the first alone.
        for (var done = 0; done < names.Length; done++)
        {
            var request = new CleanupRequest
            {
                Resource = names[done],
                OtherResources = { names[(done + 1)..] },
                Node = session.Value(_node) ?? string.Empty,
            };
            var answer = await session.CallAsync(
                $"Cleaning up {names[done]}",
                (invoker, options) => new OperationService.OperationServiceClient(invoker)
                    .CleanupAsync(request, options),
                cancellation);
            total.Forgotten += answer.Forgotten;
            done += answer.OthersIncluded ? request.OtherResources.Count : 0;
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
