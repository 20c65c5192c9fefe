using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm adopt</c>.</summary>
internal sealed class VmAdoptCommand : StorageChangeCommand
{
    private readonly Argument<string> _file = new("FILE")
    {
        Description = "A local file with the output of 'virsh dumpxml' for the guest, which is shut down.",
    };

    private readonly Option<string> _pool = new("--pool")
    {
        Description = "The pool to which its disks are copied. The originals are left as they are.",
        HelpName = "POOL",
        Required = true,
    };

    /// <summary>It is not guessed: the other host may have an old image at the same path.</summary>
    private readonly Option<string> _from = new("--from")
    {
        Description = "The host of the pool that has the guest's disks.",
        HelpName = "NODE",
        Required = true,
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Its name in the cluster. Default: the name that it has in libvirt.",
        HelpName = "NAME",
    };

    /// <summary>Creates the command.</summary>
    public VmAdoptCommand(CommandEnvironment environment)
        : base("adopt", "Copy an existing libvirt guest to replicated volumes, and start it.", environment)
    {
        Add(_file);
        Add(_pool);
        Add(_from);
        Add(_name);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm adopt mail.xml --pool fast --from vapp1",
            "Shut the guest down, export it and undefine it first."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new AdoptedGuestRecipe
        {
            Definition = LocalFiles.Read(_file.Name, session.Value(_file)),
            Pool = session.Value(_pool),
            Source = session.Value(_from),
            Name = session.Value(_name) ?? "",
        };
        return await RecipeCalls.ExpandAsync(session, new() { AdoptedGuest = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "definition" => _file.Name,
        "source" => _from.Name,
        _ => $"--{field}",
    };
}
