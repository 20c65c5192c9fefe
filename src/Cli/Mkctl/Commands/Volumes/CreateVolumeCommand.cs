using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl create volume</c>.</summary>
internal sealed class CreateVolumeCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Its name; the device is /dev/microkernel/NAME.",
    };

    private readonly Argument<string> _space = new("POOL:SIZE")
    {
        Description = "Its pool and size, such as fast:20G.",
    };

    private readonly Option<string?> _directory = new("--directory")
    {
        Description = "Create an ext4 file system on it, and mount it here as the resource NAME-files.",
        HelpName = "DIR",
    };

    private readonly Option<string?> _nfs = new("--nfs")
    {
        Description = "Export DIR/export by NFSv4 to these hosts or networks, with commas between.",
        HelpName = "CLIENTS",
    };

    private readonly Option<string?> _iscsi = new("--iscsi")
    {
        Description = "Serve it as an iSCSI LUN to these initiators, with commas between.",
        HelpName = "INITIATORS",
    };

    private readonly Option<string?> _address = new("--address")
    {
        Description = "The address for --nfs or --iscsi, such as 10.1.4.150/24. It moves with the volume.",
        HelpName = "ADDRESS",
    };

    private readonly Option<bool> _reuse = ReuseOption();

    /// <summary>Creates the command.</summary>
    public CreateVolumeCommand(CommandEnvironment environment)
        : base("volume", "Make a replicated disk in a pool.", environment)
    {
        Add(_name);
        Add(_space);
        Add(_directory);
        Add(_nfs);
        Add(_iscsi);
        Add(_address);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create volume data fast:20G --directory /srv/data", "A file system that fails over."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = Storage.CheckName(session.Value(_name));
        var parameters = Storage.ParseSpace(_space.Name, session.Value(_space));
        if (session.Value(_directory) is { } directory)
        {
            parameters["file-system"] = directory is ['/', _, ..]
                ? "ext4"
                : throw CommandFailure.Usage(_directory.Name, directory, "an absolute path other than /");
        }

        V1.Object[] objects = [.. StorageObjects.Volume(name, parameters), .. UsersOf(name, session)];
        var storage = await Storage.ReadAsync(session, cancellation);
        storage.RequireNew(objects, session.Value(_reuse));
        storage.RequireRoom(objects);
        var path = session.Value(_directory)?.TrimEnd('/');
        var mount = storage.OfAgent("ocf:heartbeat:Filesystem")
            .FirstOrDefault(o => o.Resource.Parameters.GetValueOrDefault("directory")?.TrimEnd('/') == path);
        if (path is not null && mount is not null)
        {
            throw CommandFailure.Usage(_directory.Name, path, $"another one than that of {mount.Metadata.Name}");
        }

        if (session.Value(_iscsi) is not null)
        {
            storage.RequireDriver("iscsi", storage.PoolNamed(parameters["pool"]).Nodes);
        }

        var servers = new[] { VolumeExport.NfsAgent, "ocf:heartbeat:exportfs", "ocf:heartbeat:nfsserver" };
        return session.Value(_nfs) is not null && servers.SelectMany(storage.OfAgent).FirstOrDefault() is { } other
            ? throw new CommandFailure(
                ExitCodes.Refused, $"{other.Metadata.Name} already uses the hosts' NFS server; nothing was changed.",
                "A host has only one. Put the files into a directory of that export.")
            : objects;
    }

    private V1.Object[] UsersOf(string name, CommandSession session)
    {
        var address = session.Value(_address);
        return (session.Value(_directory), session.Value(_nfs), session.Value(_iscsi)) switch
        {
            (_, null, null) when address is not null =>
                throw CommandFailure.Usage(_address.Name, address, "none without --nfs or --iscsi"),
            (null, null, null) => [],
            ({ } directory, null, null) => StorageObjects.Mount(name, directory),
            ({ } directory, [_, ..] clients, null) => VolumeExport.At(name, address).Nfs(directory, clients),
            (null, null, [_, ..] initiators) => VolumeExport.At(name, address).Iscsi(initiators),
            (_, var clients, null) => throw CommandFailure.Usage(_nfs.Name, clients, "clients, and --directory"),
            (_, _, var initiators) =>
                throw CommandFailure.Usage(_iscsi.Name, initiators, "initiators, and neither --directory nor --nfs"),
        };
    }
}
