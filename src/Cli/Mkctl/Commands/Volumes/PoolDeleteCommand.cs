using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl pool delete</c>.</summary>
internal sealed class PoolDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("POOL") { Description = "Name of the pool." };

    /// <summary>Creates the command.</summary>
    public PoolDeleteCommand(CommandEnvironment environment)
        : base("delete", "Delete a pool that has no volumes. Its disks are not changed.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl pool delete fast", "'mkctl create pool' with the same name finds its contents again."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var pool = storage.PoolNamed(session.Value(_name));
        var name = pool.Name;
        if (storage.VolumesIn(name).FirstOrDefault() is { } volume)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{name} has the volume {volume.Name()}; nothing was changed.",
                "See 'mkctl volume list'.");
        }

        var objects = StorageObjects.WithConstraints(storage.All, name);
        var answer = await StorageCalls.DeleteAsync(session, objects.Select(one => one.Reference()), cancellation);
        var kept = pool.Stored.Any() ? $", with the data of {string.Join(", ", pool.Stored)}" : "";
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} is deleted. Its disks are left as they are{kept}."));
        return ExitCodes.Ok;
    }
}
