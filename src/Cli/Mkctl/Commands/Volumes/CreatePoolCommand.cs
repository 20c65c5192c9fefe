using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl create pool</c>.</summary>
internal sealed class CreatePoolCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Name of the pool." };

    private readonly Argument<string[]> _disks = new("NODE=DISK")
    {
        Description = "The disk of each host. A disk that holds data is refused.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _addresses = new("--address")
    {
        Description = "A host's address for replication. Default: its address on the first ring.",
        HelpName = "NODE=ADDRESS",
    };

    /// <summary>Creates the command.</summary>
    public CreatePoolCommand(CommandEnvironment environment)
        : base("pool", "Make a pool for replicated volumes from one empty disk on each of two hosts.", environment)
    {
        Add(_name);
        Add(_disks);
        Add(_addresses);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create pool fast vapp1=/dev/sdb vapp2=/dev/sdb", "Each volume in it has a copy on both hosts."),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var hosts = RecipeArguments.Hosts(session, _disks, _addresses);
        var recipe = new PoolRecipe { Name = session.Value(_name), Hosts = { hosts } };
        return RecipeCalls.ExpandAsync(session, new() { Pool = recipe }, OptionOf, cancellation);
    }

    /// <summary>Only its start finds out whether a disk is empty. Deleting a pool erases nothing.</summary>
    protected override async Task FinishAsync(
        CommandSession session, GoalTracker tracker, ApplyResponse answer, CancellationToken cancellation)
    {
        try
        {
            await base.FinishAsync(session, tracker, answer, cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Failed)
        {
            await StorageCalls.DeleteAsync(session, answer.Results.Select(result => result.Object), cancellation);
            throw new CommandFailure(
                e.ExitCode, $"The pool {session.Value(_name)} cannot be created, and is no longer declared.",
                "Fix what is named above, and repeat with the same name. A disk that it has taken is used again.",
                e.Details);
        }
    }

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        _ => RecipeArguments.IsAddress(field) ? _addresses.Name : _disks.Name,
    };
}
