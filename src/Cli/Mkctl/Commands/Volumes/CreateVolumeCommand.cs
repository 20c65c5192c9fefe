using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Failures;
using Microkernel.V1;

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

    private readonly Option<string?> _backup = new("--backup")
    {
        Description = "Fill it from a backup, as 'mkctl volume backups' lists it; without its time, the newest one.",
        HelpName = "PATH",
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
        Add(_backup);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create volume data fast:20G --directory /srv/data", "A file system that fails over."),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var space = RecipeArguments.Disk(_space.Name, session.Value(_space));
        var recipe = new VolumeRecipe
        {
            Name = session.Value(_name),
            Pool = space.Pool,
            Size = space.Size,
            Reuse = session.Value(_reuse),
        };
        session.IfGiven(_directory, directory => recipe.Directory = directory);
        session.IfGiven(_nfs, clients => recipe.NfsClients = clients);
        session.IfGiven(_iscsi, initiators => recipe.IscsiInitiators = initiators);
        session.IfGiven(_address, address => recipe.Address = address);
        session.IfGiven(_backup, path => recipe.Backup = path.Length > 0
            ? LocalFiles.PlaceOf(path)
            : throw CommandFailure.Usage(_backup.Name, "", "the path of a backup"));
        return RecipeCalls.ExpandAsync(session, new() { Volume = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        "pool" or "size" => _space.Name,
        "nfs_clients" => _nfs.Name,
        "iscsi_initiators" => _iscsi.Name,
        _ => $"--{field}",
    };
}
