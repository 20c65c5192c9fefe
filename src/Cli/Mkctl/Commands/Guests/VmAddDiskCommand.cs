using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.Workflows.Volumes;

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
        var disk = GuestObjects.Disk(space.Pool, SizeText.Check(_space.Name, space.Size));
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var guest = storage.Find("guest", GuestObjects.Agent, session.Value(_name));
        var name = guest.Name();
        if (storage.Status.Of([name]).Any(resource => resource.Nodes.Count > 0))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{name} is running; nothing was changed.",
                $"Stop it first: mkctl disable {name} --wait");
        }

        var volumes = GuestObjects.VolumesOf(guest);
        var first = storage.Find("volume", StorageObjects.VolumeAgent, volumes[0]);
        GuestObjects.NodesOf(storage, [Storage.PoolOf(first), space.Pool], "POOL");
        var volume = Enumerable.Range(0, volumes.Length + 1).Select(n => $"{name}-disk{n}").Except(volumes).First();
        V1.Object[] objects = [.. StorageObjects.Volume(volume, disk), .. GuestObjects.Uses(name, volume)];
        storage.RequireNew(objects, session.Value(_reuse));
        storage.RequireRoom(objects);
        guest.Resource.Parameters["volumes"] += $",{volume}";
        return [.. objects, guest];
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        base.PursueAsync(session, [changed[0]], cancellation);
}
