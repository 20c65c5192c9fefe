using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm restore</c>.</summary>
internal sealed class VmRestoreCommand : StorageChangeCommand
{
    private readonly Argument<string> _backup = new("BACKUP")
    {
        Description = "A backup's path, as 'mkctl vm backups' lists it; without its last step, the newest backup.",
    };

    private readonly Option<string> _pool = new("--pool")
    {
        Description = "The pool for its volumes.",
        HelpName = "POOL",
        Required = true,
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Restore a copy under this name, without the original's network cards and backups.",
        HelpName = "NAME",
    };

    private readonly NetworkOptions _network = new();

    /// <summary>Creates the command.</summary>
    public VmRestoreCommand(CommandEnvironment environment)
        : base("restore", "Make a guest from a backup, and start it. Nothing is overwritten.", environment)
    {
        Add(_backup);
        Add(_pool);
        Add(_name);
        _network.AddTo(this);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm restore /backup/office/web --pool fast --name web-test", "Tries the newest backup beside web."),
        ("mkctl vm restore /backup/office/web --pool fast", "If web still exists, use 'mkctl vm revert' instead."),
    ];

    /// <summary>libvirt may have to start and examine QEMU before it can answer.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new RestoredGuestRecipe
        {
            Backup = LocalFiles.PlaceOf(session.Value(_backup)),
            Pool = session.Value(_pool),
            Name = session.Value(_name) ?? "",
            Bridges = { _network.Bridges(session) },
            Network = _network.Read(session),
        };
        return await RecipeCalls.ExpandAsync(session, new() { RestoredGuest = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field == "backup" ? _backup.Name : NetworkOptions.OptionOf(field);
}
