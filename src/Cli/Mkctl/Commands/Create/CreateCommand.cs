using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Create;

/// <summary>A command that declares a new object from its arguments, where else a manifest is written.</summary>
internal abstract class CreateCommand(string name, string description, CommandEnvironment environment)
    : ChangeCommand(name, description, environment)
{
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
            new CreateStorageCommand(environment),
            new CreatePoolCommand(environment),
            new CreateVolumeCommand(environment),
            new CreateVmCommand(environment),
        };

    /// <summary>Makes sure that a name is free.</summary>
    /// <exception cref="CommandFailure">There is such an object.</exception>
    public static void Refuse(IEnumerable<V1.Object> all, SpecCase kind, string name)
    {
        SpecCase[] kinds = kind is SpecCase.Resource or SpecCase.Group ? [SpecCase.Resource, SpecCase.Group] : [kind];
        if (all.FirstOrDefault(o => o.Name() == name && kinds.Contains(o.SpecCase)) is { } there)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"There is already a {there.KindName()} named '{name}'; nothing was changed.",
                $"Change it with 'mkctl set' or 'mkctl edit {there.KindName().ToLowerInvariant()} {name}', or take another name.");
        }
    }

    /// <summary>Creates the metadata of a new object.</summary>
    protected static ObjectMeta Named(string name) => new() { Name = name };
}
