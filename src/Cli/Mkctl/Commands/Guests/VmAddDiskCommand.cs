using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Jobs;
using Microkernel.Model.Goals;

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
        : base("add-disk", "Give a guest another volume, also while it runs.", environment)
    {
        Add(_name);
        Add(_space);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm add-disk web fast:100G", "The guest sees a new virtio disk."),
    ];

    /// <summary>A guest that runs needs several steps.</summary>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var recipe = RecipeOf(session);
        var status = await session.ReadStatusAsync("Reading", cancellation);
        if (IsDryRun(session) || !Waits(session) || status.Of([recipe.Guest]).All(one => one.Nodes.Count == 0))
        {
            return await base.RunAsync(session, cancellation);
        }

        var job = await new JobClient(session).RunAsync(new() { AddDisk = recipe }, cancellation);
        JobView.Print(session, job);
        return ExitCodes.Ok;
    }

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation) =>
        RecipeCalls.ExpandAsync(session, new() { AddedDisk = RecipeOf(session) }, _ => _space.Name, cancellation);

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        base.PursueAsync(session, [changed[0]], cancellation);

    private V1.AddedDiskRecipe RecipeOf(CommandSession session)
    {
        var space = RecipeArguments.Disk(_space.Name, session.Value(_space));
        return new()
        {
            Guest = session.Value(_name),
            Pool = space.Pool,
            Size = space.Size,
            Reuse = session.Value(_reuse),
        };
    }
}
