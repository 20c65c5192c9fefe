using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm take-over</c>.</summary>
internal sealed class VmTakeOverCommand : StorageChangeCommand
{
    private readonly Argument<string[]> _guests = new("GUEST")
    {
        Description = "The standby copies to start. Default: all.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _areOff = new("--originals-are-off")
    {
        Description = "Do not ask whether the originals are off, and will stay off.",
    };

    private readonly Option<bool> _older = new("--older")
    {
        Description = "Start a copy although there is a newer backup.",
    };

    /// <summary>Creates the command.</summary>
    public VmTakeOverCommand(CommandEnvironment environment)
        : base("take-over", "Start standby copies in place of their originals.", environment)
    {
        Add(_guests);
        Add(_areOff);
        Add(_older);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm take-over", "Starts all of them, as they were at their last backups."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        // Nothing is applied before the question, which follows the notes on the copies' ages.
        var recipe = new TakeOverRecipe { OriginalsAreOff = true, Older = session.Value(_older) };
        recipe.Guests.Add(session.Value(_guests) ?? []);
        var objects = await RecipeCalls.ExpandAsync(
            session, new() { TakeOver = recipe }, _ => _guests.Name, cancellation);
        const string Question = "This cluster cannot see the originals. Type 'off' if they are off, and will stay so: ";
        return session.Value(_areOff) || IsDryRun(session)
            || Confirmation.Confirms(session, Question, "off", _areOff.Name)
                ? objects
                : throw new CommandFailure(ExitCodes.Refused, "Nothing was changed.");
    }

    /// <summary>A guest can start on one copy of its volumes.</summary>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        base.PursueAsync(session, [.. changed.Where(one => one.Resource.Agent == GuestObjects.Agent)], cancellation);
}
