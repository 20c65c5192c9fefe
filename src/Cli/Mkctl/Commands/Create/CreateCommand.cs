using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary>A command that declares a new object from its arguments, where else a manifest is written.</summary>
internal abstract class CreateCommand(string name, string description, CommandEnvironment environment)
    : ChangeCommand(name, description, environment)
{
    private readonly WaitOption _wait = new();

    /// <summary>Creates <c>mkctl create</c> with all its commands.</summary>
    public static Command All(CommandEnvironment environment) =>
        new("create", "Declare something new without a manifest.")
        {
            new CreateResourceCommand(environment),
            new CreateGroupCommand(environment),
            new CreateCloneCommand(environment),
            new CreateLocationCommand(environment),
            new CreateColocationCommand(environment),
            new CreateOrderCommand(environment),
            new CreateFenceDeviceCommand(environment),
            new CreateSecretCommand(environment),
            new CreateFileCommand(environment),
            new CreateAddressCommand(environment),
            new CreateContainerCommand(environment),
            new CreatePostgresCommand(environment),
            new CreateStorageCommand(environment),
            new CreatePoolCommand(environment),
            new CreateVolumeCommand(environment),
            new CreateVmCommand(environment),
            new CreateRepositoryCommand(environment),
        };

    /// <inheritdoc/>
    protected override void AddDryRun()
    {
        _wait.AddTo(this);
        base.AddDryRun();
    }

    /// <summary>Tells whether the user waits until what is created has taken effect.</summary>
    protected bool Waits(CommandSession session) => _wait.IsGiven(session);

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        var goal = Goal.OfApplied(changed);
        // The Files and Secrets of a new service concern only that service.
        goal.TouchesAll &= goal.Resources.Names.Count == 0;
        return Task.FromResult(
            Waits(session) ? new GoalTracker(session, $"Creating the {Name}", goal) { Waits = true } : null);
    }

    /// <summary>Creates the metadata of a new object.</summary>
    protected static ObjectMeta Named(string name) => new() { Name = name };
}
