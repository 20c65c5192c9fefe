using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create address</c>: an address that follows a healthy host, as keepalived gives it.</summary>
internal sealed class CreateAddressCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the resource; the names of its checks and locations begin with it.",
    };

    private readonly Argument<string> _address = new("ADDRESS")
    {
        Description = "Address that clients use, such as 10.1.4.150/24.",
    };

    private readonly Option<string?> _check = new("--check")
    {
        Description = $"Shell command that root runs on each node every {NewAddress.CheckIntervalSeconds} s. A node"
            + $" where it fails or takes over {NewAddress.CheckTimeoutSeconds} s does not get the address.",
        HelpName = "COMMAND",
    };

    private readonly Option<string?> _interface = new("--interface")
    {
        Description = "Interface for the address; a node where it has no link does not get the address.",
        HelpName = "NAME",
    };

    private readonly Option<string?> _prefer = new("--prefer")
    {
        Description = "Node that has the address whenever it can. Default: the address stays where it is.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public CreateAddressCommand(CommandEnvironment environment)
        : base("address", "Declare an IP address that follows a healthy host.", environment)
    {
        Add(_name);
        Add(_address);
        Add(_check);
        Add(_interface);
        Add(_prefer);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create address front 10.1.4.150/24 --check 'pidof haproxy'", "It is on a host where HAProxy runs."),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new AddressRecipe { Name = session.Value(_name), Address = session.Value(_address) };
        session.IfGiven(_check, command => recipe.Check = command);
        session.IfGiven(_interface, link => recipe.Interface = link);
        session.IfGiven(_prefer, node => recipe.Prefer = node);
        return RecipeCalls.ExpandAsync(session, new() { Address = recipe }, OptionOf, cancellation);
    }

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        "address" => _address.Name,
        _ => $"--{field}",
    };
}
