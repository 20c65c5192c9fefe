using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm import</c>.</summary>
internal sealed class VmImportCommand : StorageChangeCommand
{
    private readonly Argument<string> _file = new("FILE")
    {
        Description = "A .ova, .ovf or .vmx file, or a .conf file of Proxmox, with its disks beside it.",
    };

    private readonly Option<string> _pool = new("--pool")
    {
        Description = "The pool to which its disks are copied. The files are only read.",
        HelpName = "POOL",
        Required = true,
    };

    private readonly Option<string> _from = new("--from")
    {
        Description = "The host of the pool that has the files.",
        HelpName = "NODE",
        Required = true,
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Its name in the cluster. Default: the name that it has.",
        HelpName = "NAME",
    };

    private readonly Option<string[]> _bridges = new("--bridge")
    {
        Description = "The bridge for each of its network cards, in order. Default for Proxmox: the same.",
        HelpName = "BRIDGE",
    };

    private readonly Option<string[]> _disks = new("--disk")
    {
        Description = "The file or block device of a disk that is elsewhere, such as scsi0=/dev/pve/vm-100-disk-0.",
        HelpName = "DISK=PATH",
    };

    /// <summary>Creates the command.</summary>
    public VmImportCommand(CommandEnvironment environment)
        : base("import", "Copy a guest of VMware, VirtualBox or Proxmox to volumes, and start it.", environment)
    {
        Add(_file);
        Array.ForEach<Option>([_pool, _from, _name, _bridges, _disks], Add);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm import mail.ova --pool fast --from vapp1 --bridge br0 --dry-run", "Names what the guest loses."),
        ("mkctl vm import 100.conf --pool fast --from vapp1", "Shut the original down first."),
    ];

    /// <summary>libvirt may have to start and examine QEMU before it can answer.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new ImportedGuestRecipe
        {
            Path = session.Value(_file) is [_, ..] file ? Path.GetFullPath(file) : "",
            Pool = session.Value(_pool),
            Source = session.Value(_from),
            Name = session.Value(_name) ?? "",
            Bridges = { session.Value(_bridges) ?? [] },
        };
        foreach (var disk in session.Value(_disks) ?? [])
        {
            recipe.Disks[disk.Split('=')[0]] = disk.Split('=', 2) is [_, [_, ..] path]
                ? Path.GetFullPath(path)
                : throw CommandFailure.Usage(_disks.Name, disk, "a disk of the guest, '=' and a path");
        }

        return await RecipeCalls.ExpandAsync(session, new() { ImportedGuest = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "path" => _file.Name,
        "source" => _from.Name,
        "disks" => _disks.Name,
        _ => NetworkOptions.OptionOf(field),
    };
}
