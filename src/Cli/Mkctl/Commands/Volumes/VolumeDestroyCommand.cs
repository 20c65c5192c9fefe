using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl volume destroy</c>.</summary>
internal sealed class VolumeDestroyCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("VOLUME") { Description = "Name of the volume." };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public VolumeDestroyCommand(CommandEnvironment environment)
        : base("destroy", "Remove a volume and its data from both hosts, for good.", environment)
    {
        Add(_name);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl volume destroy data", "Asks first. No other command removes the data of a volume."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var declared = storage.OfAgent(StorageObjects.VolumeAgent).FirstOrDefault(o => o.Name() == name);
        var holder = declared is null ? storage.Pools.FirstOrDefault(one => one.Stored.Contains(name)) : null;
        var pool = holder
            ?? storage.PoolNamed(Storage.PoolOf(storage.Find("volume", StorageObjects.VolumeAgent, name)));
        pool.RequireWhole();
        var objects = declared is null ? [] : ObjectsOf(storage, name);
        var users = objects.Where(o => o.Resource is not null && o.Name() != name).Select(o => o.Name()).ToList();
        var question = $"All data of {name} on {string.Join(" and ", pool.Nodes)} will be lost"
            + (users.Count > 0 ? $", and {string.Join(", ", users)} will be deleted" : "")
            + ". Type its name to confirm: ";
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, name, _yes.Name))
        {
            throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
        }

        if (objects.Count > 0)
        {
            await StorageCalls.DeleteAsync(session, objects, cancellation);
        }

        var request = new InstructResourceRequest
        {
            Node = pool.Nodes[0],
            NextNodes = { pool.Nodes.Skip(1) },
            Resource = pool.Name,
            Command = "admin-destroy",
            Arguments = { ["volume"] = name },
        };
        var answer = await StorageCalls.InstructAsync(session, request, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is destroyed."));
        return ExitCodes.Ok;
    }

    /// <summary>Returns what was declared with the volume.</summary>
    /// <exception cref="CommandFailure">Something else depends on it.</exception>
    private static List<V1.Object> ObjectsOf(Storage storage, string name)
    {
        string[] own = [name, .. new VolumeUsers(storage.All, name).Names];
        var objects = StorageObjects.WithConstraints(storage.All, own);
        return storage.All.Except(objects).FirstOrDefault(o => own.Contains(o.Colocation?.With)) is { } use
            ? throw new CommandFailure(
                ExitCodes.Refused, $"{use.Colocation.Resource} uses {name}; nothing was changed.",
                "Delete that first. For a guest: mkctl vm delete NAME")
            : objects;
    }
}
