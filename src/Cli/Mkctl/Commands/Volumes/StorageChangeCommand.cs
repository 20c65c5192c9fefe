using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Goals;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>Declares pools, volumes or guests. It waits by default, since the next command builds on them.</summary>
internal abstract class StorageChangeCommand(string name, string description, CommandEnvironment environment)
    : ChangeCommand(name, description, environment)
{
    private readonly Option<bool> _noWait = new("--no-wait")
    {
        Description = "Return once it is declared. By default the command waits until it is ready.",
    };

    /// <summary>Creates the option that accepts the data of a deleted volume.</summary>
    protected static Option<bool> ReuseOption() => new("--reuse")
    {
        Description = "Use the data that a deleted volume of the same name has left in the pool.",
    };

    /// <summary>Tells whether the command is to wait until the change is ready.</summary>
    protected bool Waits(CommandSession session) => !session.Value(_noWait);

    /// <summary>Adds the options that all these commands have; last.</summary>
    protected void AddCommonOptions()
    {
        Add(new Option<bool>("--wait") { Hidden = true });
        Add(_noWait);
        AddDryRun();
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        var doing = $"Preparing {changed[0].Metadata.Name}";
        return Task.FromResult<GoalTracker?>(
            new GoalTracker(session, doing, Storage.GoalOf(changed)) { Waits = Waits(session) });
    }
}
