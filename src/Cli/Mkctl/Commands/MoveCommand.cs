using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl move</c>: moves a resource or group.</summary>
internal sealed class MoveCommand : ClusterCommand
{
    private readonly Argument<string> _resource =
        new("RESOURCE") { Description = "Resource or group. For a clone, the promoted role is moved." };

    private readonly Argument<string?> _node = new("NODE")
    {
        Description = "Node to move to. Default: the best node other than the current one.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "The same as the argument NODE.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show what the cluster would do; nothing is changed.",
    };

    private readonly GoalOptions _goal = new();

    /// <summary>Creates the command.</summary>
    public MoveCommand(CommandEnvironment environment)
        : base("move", "Move a resource or group once, without leaving a constraint behind.", environment)
    {
        Add(_resource);
        Add(_node);
        Add(_to);
        _goal.AddTo(this);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl move web vapp2", "Moves the group or resource web to vapp2."),
        ("mkctl move db vapp2 --wait", "Switches a database over, and waits until it is promoted on vapp2."),
        ("mkctl move web --wait", "Moves it to another node, and waits until it runs there."),
        ("mkctl move web vapp2 --dry-run", "Shows which other resources would move, stop or start."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (node, to) = (session.OptionalValue(_node), session.Value(_to));
        if (node is not null && to is not null && node != to)
        {
            throw CommandFailure.Usage("--to", to, $"nothing, as {node} is named already");
        }

        var request = new MoveRequest { Resource = session.Value(_resource), Node = node ?? to ?? string.Empty };
        var (name, supposed) = (request.Resource, new GetPlanRequest { Moves = { request.Clone() } });
        if (session.Value(_dryRun))
        {
            return await PlanView.DryRunAsync(session, supposed, cancellation);
        }

        var before = await session.ReadStatusAsync($"Asking where {name} runs", cancellation);
        var tracker = _goal.Pursue(session, $"Moving {name}", Goal.Of(request, before), $"mkctl cancel {name}");
        await tracker.CheckAsync(supposed, cancellation);
        request.Force = tracker.Forces;
        var answer = await session.CallAsync(
            $"Moving {name}",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).MoveAsync(request, options),
            cancellation);
        var moved = await tracker.FinishAsync(answer.Revision, cancellation, answer.Obstacles) is null
            ? null
            : (await session.ReadStatusAsync($"Asking where {name} runs", cancellation)).Of([name]).ToList();
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(moved is null
            ? $"{name} is to move {(answer.Node.Length > 0 ? $"to {answer.Node}" : "away from where it runs")}; follow it with 'mkctl status'."
            : $"{name} {(moved.Exists(one => one.Cloned) ? "is promoted" : "runs")} on {string.Join(", ", moved.SelectMany(StatusQueries.PlacesOf).Distinct())}."));
        return ExitCodes.Ok;
    }
}
