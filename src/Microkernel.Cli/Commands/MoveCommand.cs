using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl move</c>: moves a resource or group.</summary>
internal sealed class MoveCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "Resource or group to move." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "Node to move to. Default: away from where it runs, to the best other node.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show what the cluster would do; nothing is changed.",
    };

    private readonly WaitOption _wait = new();

    /// <summary>Creates the command.</summary>
    public MoveCommand(CommandEnvironment environment)
        : base("move", "Move a resource or group once; no constraint stays behind.", environment)
    {
        Add(_resource);
        Add(_to);
        _wait.AddTo(this);
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl move web --to vapp2", "Moves the group or resource web to vapp2."),
        ("mkctl move web --wait", "Moves it away from where it runs, and ends when it is there."),
        ("mkctl move web --to vapp2 --dry-run", "What else would move, stop or start for it."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new MoveRequest
        {
            Resource = session.Value(_resource),
            Node = session.Value(_to) ?? string.Empty,
        };
        if (session.Value(_dryRun))
        {
            return await PlanView.RunAsync(session, new GetPlanRequest { Moves = { request } }, cancellation);
        }

        var before = _wait.IsGiven(session) ? await WaitOption.TryStatusAsync(session, cancellation) : null;
        var answer = await session.CallAsync(
            $"Moving {request.Resource}",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).MoveAsync(request, options),
            cancellation);
        if (before is not null)
        {
            await WaitAsync(session, request, answer, before, cancellation);
            return ExitCodes.Ok;
        }

        var target = answer.Node.Length > 0 ? $" to {answer.Node}" : " away from where it runs";
        session.Print(
            answer, [$"Resource/{request.Resource}"],
            () => session.Out.WriteLine($"{request.Resource} moves{target}; follow it with 'mkctl status'."));
        return ExitCodes.Ok;
    }

    private static async Task WaitAsync(
        CommandSession session, MoveRequest request, MoveResponse answer, GetStatusResponse before,
        CancellationToken cancellation)
    {
        List<ResourceStatus> Moved(GetStatusResponse status) =>
            [.. status.Resources.Where(resource => request.Resource == resource.Name || request.Resource == resource.Group)];
        // Of a clone it is the promoted role that moves.
        List<string> Places(ResourceStatus resource) => resource.Cloned
            ? [.. resource.Instances.Where(one => one is { Promoted: true, State: RunState.Started }).Select(one => one.Node)]
            : resource.State == RunState.Started ? [.. resource.Nodes] : [];
        bool IsThere(ResourceStatus resource) => Places(resource) is { Count: > 0 } now && (answer.Node.Length > 0
            ? now.Contains(answer.Node)
            : resource.Cloned ? now.Except(Before(resource).SelectMany(Places)).Any()
            : !Before(resource).SelectMany(old => old.Nodes).Intersect(now).Any());
        IEnumerable<ResourceStatus> Before(ResourceStatus resource) => before.Resources.Where(old => old.Name == resource.Name);
        var status = await WaitOption.UntilAsync(
            session, $"Moving {request.Resource}",
            status => Moved(status).FirstOrDefault(resource => !IsThere(resource)) is { } late
                ? (late.Cloned ? $"{late.Name} is promoted on {string.Join(' ', Places(late).DefaultIfEmpty("no node"))}"
                    : $"{late.Name} is {late.State.ToString().ToLowerInvariant()} on {string.Join(' ', late.Nodes)}")
                    + (late.Reason.Length > 0 ? $" ({late.Reason})" : "")
                : null,
            cancellation);
        var places = string.Join(", ", Moved(status).SelectMany(Places).Distinct());
        var does = Moved(status).Exists(resource => resource.Cloned) ? "is promoted" : "runs";
        session.Print(
            answer, [$"Resource/{request.Resource}"], () => session.Out.WriteLine($"{request.Resource} {does} on {places}."));
    }
}
