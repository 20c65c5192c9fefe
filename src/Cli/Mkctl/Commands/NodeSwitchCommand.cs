using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Plans;

namespace Microkernel.Cli.Commands;

/// <summary>Sets one thing of a node, as <see cref="NodeSwitch"/> says: four commands are made of it.</summary>
internal sealed class NodeSwitchCommand : ClusterCommand
{
    private readonly NodeArgument _node = new();
    private readonly GoalOptions _goal = new();
    private readonly DryRunOption _dryRun = new();
    private readonly NodeSwitch _switch;

    /// <summary>Creates the command.</summary>
    public NodeSwitchCommand(NodeSwitch what, CommandEnvironment environment)
        : base(what.Name, what.Description, environment)
    {
        _switch = what;
        _node.AddTo(this);
        _goal.AddTo(this, mayRefuse: what.Empties);
        AddForce();
        if (what.SupposeAsync is not null)
        {
            Add(_dryRun);
        }

        if (what == NodeSwitch.Down)
        {
            Add(NodeSwitch.PowersOff);
        }
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => [_switch.Example];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = await _node.ValueAsync(session, cancellation);
        if (_switch.SupposeAsync is { } suppose && session.Value(_dryRun))
        {
            return await PlanView.DryRunAsync(session, await suppose(session, node, cancellation), cancellation);
        }

        var doing = $"{(_switch.Empties ? "Emptying" : "Taking back")} {node}";
        var tracker = _goal.Pursue(session, doing, Goal.Of(_switch.Target, node), $"{_switch.Undo} {node}");
        if (_switch.Empties && !tracker.Forces)
        {
            await tracker.CheckAsync(await _switch.SupposeAsync!(session, node, cancellation), cancellation);
        }

        var (answer, revision, obstacles) = await _switch.SetAsync(session, node, cancellation);
        var done = await tracker.FinishAsync(revision, cancellation, obstacles) switch
        {
            null => _switch.Begun,
            { Reached: false } when _switch == NodeSwitch.Down => "is offline.",
            _ => _switch.Done,
        };
        session.Print(answer, [$"Node/{node}"], () => session.Out.WriteLine($"{node} {done}"));
        return ExitCodes.Ok;
    }
}
