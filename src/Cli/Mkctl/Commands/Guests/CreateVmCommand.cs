using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl create vm</c>.</summary>
internal sealed class CreateVmCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the guest. Its volumes are NAME-disk0 and so on.",
    };

    private readonly Option<string> _memory = new("--memory")
    {
        Description = "Its memory, such as 2G.",
        HelpName = "SIZE",
        Required = true,
    };

    private readonly Option<int?> _cpus = new("--cpus")
    {
        Description = "Number of virtual CPUs. Default: 1.",
        HelpName = "N",
    };

    private readonly Option<string?> _cpuModel = new("--cpu-model")
    {
        Description = "A CPU model of QEMU that both hosts support. Default: the nearest to their CPUs.",
        HelpName = "MODEL",
    };

    private readonly Option<string[]> _disks = new("--disk")
    {
        Description = "A new volume, such as fast:20G. Repeat it for more; the guest boots from the first.",
        HelpName = "POOL:SIZE",
        Required = true,
    };

    private readonly Option<string?> _image = new("--image")
    {
        Description = "A raw, qcow2, VMDK or VHDX image on one of the pool's hosts, for the first disk.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _iso = new("--iso")
    {
        Description = "A CD image to install from, at the same path on both hosts.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _driversIso = new("--drivers-iso")
    {
        Description = "An image for a second CD drive, such as the virtio drivers for Windows.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _profile = new("--profile")
    {
        Description = "linux, or windows, which implies --firmware uefi-secure and --tpm. Default: linux.",
        HelpName = "SYSTEM",
    };

    private readonly Option<string?> _firmware = new("--firmware")
    {
        Description = "bios, uefi, or uefi-secure with Secure Boot. Default: bios.",
        HelpName = "KIND",
    };

    private readonly Option<bool?> _tpm = new("--tpm")
    {
        Description = "Give it a TPM 2.0.",
    };

    private readonly NetworkOptions _network = new();

    private readonly Option<string?> _keys = new("--ssh-keys")
    {
        Description = "A local file of public keys for cloud-init.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _userData = new("--user-data")
    {
        Description = "A local file of user data for cloud-init. It is stored as a Secret.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _emulate = new("--emulate")
    {
        Description = "Emulate the CPU, for hosts without KVM. This is slow.",
    };

    private readonly Option<bool> _reuse = ReuseOption();

    /// <summary>Creates the command.</summary>
    public CreateVmCommand(CommandEnvironment environment)
        : base("vm", "Make a KVM or Xen guest on replicated volumes, and start it.", environment)
    {
        Add(_name);
        Add(_memory);
        Add(_cpus);
        Add(_cpuModel);
        Add(_disks);
        Add(_image);
        Add(_iso);
        Add(_driversIso);
        Add(_profile);
        Add(_firmware);
        Add(_tpm);
        _network.AddTo(this);
        Add(_keys);
        Add(_userData);
        Add(_emulate);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create vm web --memory 2G --disk fast:20G --image web.qcow2 --bridge br0",
            "Afterwards 'mkctl move web' migrates it live."),
    ];

    /// <summary>libvirt may have to start and examine QEMU before it can answer.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new GuestRecipe
        {
            Name = session.Value(_name),
            Memory = session.Value(_memory),
            CpuModel = session.Value(_cpuModel) ?? "",
            Disks = { session.Value(_disks)!.Select(text => RecipeArguments.Disk(_disks.Name, text)) },
            Image = LocalFiles.PathOf(session, _image) ?? "",
            Iso = LocalFiles.PathOf(session, _iso) ?? "",
            DriversIso = LocalFiles.PathOf(session, _driversIso) ?? "",
            Profile = session.Value(_profile) ?? "",
            Firmware = session.Value(_firmware) ?? "",
            Bridges = { _network.Bridges(session) },
            Network = _network.Read(session),
            SshKeys = LocalFiles.Read(session, _keys) ?? "",
            Emulate = session.Value(_emulate),
            Reuse = session.Value(_reuse),
        };

        // The recipe refuses it too, but a private key should not even leave this host.
        if (recipe.SshKeys.Contains("PRIVATE KEY", StringComparison.Ordinal))
        {
            throw CommandFailure.Usage(_keys.Name, session.Value(_keys), "public keys, but this is a private key");
        }

        if (session.Value(_tpm) is { } hasTpm)
        {
            recipe.Tpm = hasTpm;
        }

        if (session.Value(_cpus) is { } cpus)
        {
            recipe.Cpus = cpus;
        }

        if (LocalFiles.Read(session, _userData) is { } userData)
        {
            recipe.UserData = userData;
        }

        return await RecipeCalls.ExpandAsync(session, new() { Guest = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field.Split('[')[0] switch
    {
        "name" => _name.Name,
        "disks" => _disks.Name,
        _ => NetworkOptions.OptionOf(field),
    };
}
