using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Model;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm delete</c>.</summary>
internal sealed class VmDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    /// <summary>Creates the command.</summary>
    public VmDeleteCommand(CommandEnvironment environment)
        : base("delete", "Shut a guest down and delete it. The data of its volumes is kept.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm delete web", "'mkctl volume destroy web-disk0' then frees the space."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var guest = storage.Find("guest", GuestObjects.Agent, session.Value(_name));
        var name = guest.Name();
        var volumes = GuestObjects.VolumesOf(guest);
        var objects = StorageObjects.WithConstraints(storage.All, [name, .. volumes]);
        var secret = GuestObjects.SecretOf(name);
        if (guest.Resource.SecretParameters.GetValueOrDefault("user-data")?.Secret == secret)
        {
            objects.AddRange(storage.All.Where(o => o.Secret is not null && o.Name() == secret));
        }

        var answer = await StorageCalls.DeleteAsync(session, objects, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} is deleted. The data of {string.Join(", ", volumes)} is kept; see 'mkctl volume list'."));
        return ExitCodes.Ok;
    }
}
