using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm add-disk</c>.</summary>
internal sealed class VmAddDiskCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    private readonly Argument<string> _space = new("POOL:SIZE")
    {
        Description = "Its pool and size, such as fast:20G.",
    };

    private readonly Option<bool> _reuse = ReuseOption();

    /// <summary>Creates the command.</summary>
    public VmAddDiskCommand(CommandEnvironment environment)
        : base("add-disk", "Give a stopped guest another volume.", environment)
    {
        Add(_name);
        Add(_space);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm add-disk web fast:100G", "Run it between 'mkctl disable web' and 'mkctl enable web'."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var space = RecipeArguments.Disk(_space.Name, session.Value(_space));
        var recipe = new V1.AddedDiskRecipe
        {
            Guest = session.Value(_name),
            Pool = space.Pool,
            Size = space.Size,
            Reuse = session.Value(_reuse),
        };
        return await RecipeCalls.ExpandAsync(session, new() { AddedDisk = recipe }, _ => _space.Name, cancellation);
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        base.PursueAsync(session, [changed[0]], cancellation);
}
