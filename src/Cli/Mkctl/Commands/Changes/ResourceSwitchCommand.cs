using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>Switches one thing of resources and groups, as <see cref="ResourceSwitch"/> says: four commands.</summary>
internal sealed class ResourceSwitchCommand : ChangeCommand
{
    private readonly Argument<string[]> _names = new("RESOURCE")
    {
        Description = "Resources and groups.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly GoalOptions _goal = new();
    private readonly ResourceSwitch _switch;

    /// <summary>Creates the command.</summary>
    public ResourceSwitchCommand(ResourceSwitch what, CommandEnvironment environment)
        : base(what.Name, what.Description, environment)
    {
        _switch = what;
        Add(_names);
        _goal.AddTo(this, mayRefuse: what.Undo is not null);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => _switch.Examples;

    /// <inheritdoc/>
    protected override string Verb => _switch.Verb;

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var names = session.Value(_names).Distinct().ToList();
        List<V1.Object> objects = [.. names.Select(name => DeclaredObjects.Resource(all, name))];
        objects.ForEach(_switch.Set);
        return objects;
    }

    /// <inheritdoc/>
    protected override async Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        List<string> names = [.. changed.Select(item => item.Name())];
        var (doing, goal) = ($"{_switch.Doing} {string.Join(", ", names)}", Goal.Of(_switch.Target, names));
        if (_switch.Undo is null)
        {
            return _goal.Pursue(session, doing, goal);
        }

        var tracker = _goal.Pursue(session, doing, goal, $"{_switch.Undo} {string.Join(' ', names)}");
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        await tracker.CheckAsync(
            new GetPlanRequest { Objects = { changed } }, cancellation,
            LaterSteps.After(all, changed, enablesAll: _switch == ResourceSwitch.Enable));
        return tracker;
    }
}
