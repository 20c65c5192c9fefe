using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Goals;
using Microkernel.Cli.History;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl rollback</c>: returns a resource and its Files to an earlier revision.</summary>
internal sealed class RollbackCommand : ChangeCommand
{
    private readonly Argument<string> _name =
        new("RESOURCE") { Description = "A resource, or a group for its members." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "Undo all changes after this time, such as 14:00 or 2h. Default: the last change.",
        HelpName = "TIME",
    };

    private readonly WaitOption _wait = new();

    /// <summary>Creates the command.</summary>
    public RollbackCommand(CommandEnvironment environment)
        : base("rollback", "Return a resource and its Files to the revision before.", environment)
    {
        Add(_name);
        Add(_to);
        _wait.AddTo(this);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl rollback shop --wait", "Undoes the last change. A second rollback would undo this one."),
        ("mkctl rollback shop --to 14:00 --dry-run", "Shows which changes lie between then and now."),
    ];

    /// <inheritdoc/>
    protected override string Verb => "rolled back";

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new RollbackRecipe { Name = session.Value(_name) };
        session.IfGiven(
            _to, time => recipe.To = new MomentText(session.Terminal.Time).Read("--to", time).ToTimestamp());
        return RecipeCalls.ExpandAsync(
            session, new() { Rollback = recipe }, field => field == "to" ? _to.Name : _name.Name, cancellation);
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var goal = Goal.Of(ResourceTarget.AsDeclared, [name]);
        return Task.FromResult(
            _wait.IsGiven(session) ? new GoalTracker(session, $"Rolling {name} back", goal) { Waits = true } : null);
    }
}
