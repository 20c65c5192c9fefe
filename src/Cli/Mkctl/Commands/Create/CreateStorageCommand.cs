using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create storage</c>: NFS or iSCSI on an array of the hosts' own disks.</summary>
internal sealed class CreateStorageCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of its group; the names of its resources begin with it.",
    };

    private readonly Argument<string[]> _disks = new("NODE=DISK")
    {
        Description = "The disk of each host: two make a RAID 1, more a RAID 5. They are empty, or such an array.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _address = new("--address")
    {
        Description = "Address that clients use, such as 10.1.4.150/24; it moves with the storage.",
        HelpName = "ADDRESS",
        Required = true,
    };

    private readonly Option<string> _clients = new("--clients")
    {
        Description = "Who may use it. NFS: a network, a host, or *. iSCSI: names of initiators, with commas between.",
        HelpName = "CLIENTS",
        Required = true,
    };

    private readonly Option<string?> _directory = new("--directory")
    {
        Description = "Where the hosts mount the files. NFS clients see its subdirectory export. Default: /srv/NAME.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _iscsi = new("--iscsi")
    {
        Description = "Serve the array as one iSCSI disk, without a file system. Default: ext4, served by NFS.",
    };

    private readonly Option<string[]> _portals = new("--portal")
    {
        Description = "Address at which a host exports its disk to the others. Default: its address on the first ring.",
        HelpName = "NODE=ADDRESS",
    };

    /// <summary>Creates the command.</summary>
    public CreateStorageCommand(CommandEnvironment environment)
        : base("storage", "Serve NFS or iSCSI from a RAID of the hosts' own disks.", environment)
    {
        Add(_name);
        Add(_disks);
        Add(_address);
        Add(_clients);
        Add(_directory);
        Add(_iscsi);
        Add(_portals);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create storage d a=/dev/vdb b=/dev/vdb --address 10.0.0.9 --clients c",
            "A mirror of the hosts a and b; the host c mounts 10.0.0.9:/."),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new ApplianceRecipe
        {
            Name = session.Value(_name),
            Hosts = { RecipeArguments.Hosts(session, _disks, _portals) },
            Address = session.Value(_address),
            Clients = session.Value(_clients),
            Iscsi = session.Value(_iscsi),
        };
        session.IfGiven(_directory, directory => recipe.Directory = directory);
        return RecipeCalls.ExpandAsync(session, new() { Appliance = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        "address" or "directory" => $"--{field}",
        _ => RecipeArguments.IsAddress(field) ? _portals.Name : _disks.Name,
    };
}
