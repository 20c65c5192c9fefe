using System.CommandLine;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create storage</c>: NFS or iSCSI on an array of the hosts' own disks.</summary>
internal sealed class CreateStorageCommand : CreateCommand
{
    /// <summary>The array's device is named after it, and the kernel's names are short.</summary>
    private const int NameLengthMax = 28;

    private const int DisksMax = 16;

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
        Description = "Where the files are on the hosts, and what NFS clients mount. Default: /srv/NAME.",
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
            "A mirror of the hosts a and b; the host c mounts 10.0.0.9:/srv/d."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        if (name.Length > NameLengthMax)
        {
            throw CommandFailure.Usage("NAME", name, $"at most {NameLengthMax} characters");
        }

        var address = session.Value(_address)!.Split('/', 2);
        if (!IPAddress.TryParse(address[0], out _) || (address is [_, var length] && !byte.TryParse(length, out _)))
        {
            throw CommandFailure.Usage("--address", session.Value(_address), "an address, such as 10.1.4.150/24");
        }

        var (directory, isIscsi) = (session.Value(_directory), session.Value(_iscsi));
        if (directory is not null && (isIscsi || !directory.StartsWith('/')))
        {
            throw CommandFailure.Usage("--directory", directory, isIscsi ? "none with --iscsi" : "an absolute path");
        }

        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var objects = new StorageAppliance(
            name, Hosts(session, all, _disks, _portals, DisksMax), address[0], address.ElementAtOrDefault(1),
            session.Value(_clients)!, isIscsi ? null : directory ?? $"/srv/{name}", FreeFileSystemId(all),
            RandomNumberGenerator.GetHexString(32, lowercase: true)).Objects();
        foreach (var made in objects.Reverse())
        {
            Refuse(all, made.SpecCase, made.Name());
        }

        return objects;
    }

    private static int FreeFileSystemId(IEnumerable<V1.Object> all) => 1 + all
        .Where(o => o.Resource?.Agent == "ocf:heartbeat:exportfs")
        .Select(o => int.TryParse(
            o.Resource.Parameters.GetValueOrDefault("fsid"), CultureInfo.InvariantCulture, out var id) ? id : 0)
        .DefaultIfEmpty().Max();

    private static Dictionary<string, string> ByNode(
        string option, string form, string[] given, IReadOnlyList<string> nodes, Func<string, bool> fits)
    {
        var values = new Dictionary<string, string>();
        foreach (var text in given)
        {
            if (text.Split('=', 2) is not [var node, var value] || !fits(value))
            {
                throw CommandFailure.Usage(option, text, form);
            }

            if (!nodes.Contains(node) || !values.TryAdd(node, value))
            {
                throw CommandFailure.Usage(option, text, $"each node once, out of {string.Join(", ", nodes)}");
            }
        }

        return values;
    }

    /// <summary>Reads the disk of each host, and its address from an option or else from the first ring.</summary>
    public static List<(string Node, string Disk, string Portal)> Hosts(
        CommandSession session, IReadOnlyList<V1.Object> all, Argument<string[]> given, Option<string[]> option,
        int disksMax)
    {
        List<string> nodes =
        [
            .. all.Where(o => o.SpecCase == SpecCase.Node && o.Node.EffectiveRole() != V1.NodeRole.Witness)
                .Select(o => o.Name()),
        ];
        var disks = ByNode(
            "NODE=DISK", "a node and the path of its disk, such as vapp1=/dev/vdb", session.Value(given), nodes,
            path => path.StartsWith('/'));
        if (disks.Count < 2 || disks.Count > disksMax)
        {
            throw CommandFailure.Usage(
                "NODE=DISK", string.Join(
                    ' ', session.Value(given)), disksMax == 2 ? "2 disks" : $"2 to {disksMax} disks");
        }

        var portals = ByNode(
            option.Name, "a node and its address, such as vapp1=10.30.1.1",
            session.Value(option) ?? [], [.. disks.Keys],
            address => IPAddress.TryParse(address, out _));
        var rings = all.Where(o => o.SpecCase == SpecCase.Ring).OrderBy(o => o.Name(), StringComparer.Ordinal)
            .SelectMany(o => o.Ring.Addresses).ToList();
        return
        [
            .. disks.Select(disk => (disk.Key, disk.Value, portals.GetValueOrDefault(disk.Key)
                ?? rings.Find(one => one.Node == disk.Key && IPAddress.TryParse(one.Address, out _))?.Address
                ?? throw CommandFailure.Usage(option.Name, null, $"{disk.Key}=ADDRESS: it has no address on a ring"))),
        ];
    }
}
