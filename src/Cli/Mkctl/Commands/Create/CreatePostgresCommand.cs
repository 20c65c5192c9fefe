using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create postgres</c>: a replicated database under Patroni, and its address.</summary>
internal sealed class CreatePostgresCommand : CreateCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the database; the names of all its objects begin with it.",
    };

    private readonly Argument<string> _address = new("ADDRESS")
    {
        Description = "Address at which clients reach the primary, such as 10.1.4.164/24.",
    };

    private readonly Option<string[]> _nodes = new("--node")
    {
        Description = "A node that has a copy, and its address for replication. Default: all, on the first ring.",
        HelpName = "NODE[=ADDRESS]",
    };

    private readonly Option<string[]> _clients = new("--clients")
    {
        Description = "A network from which clients may sign in. Default: those to which the hosts are attached.",
        HelpName = "NETWORK",
    };

    private readonly Option<int?> _port = new("--port")
    {
        Description = "PostgreSQL's TCP port. Default: 5432.",
        HelpName = "PORT",
    };

    private readonly Option<string?> _adopt = new("--adopt")
    {
        Description = "Take over the database that runs on this node, with one restart. Try --dry-run first.",
        HelpName = "NODE[:VERSION/NAME]",
    };

    private readonly Option<string?> _backup = new("--backup")
    {
        Description = "Back it up nightly and archive its WAL, on storage that all its hosts have mounted.",
        HelpName = "DIRECTORY",
    };

    /// <summary>Creates the command.</summary>
    public CreatePostgresCommand(CommandEnvironment environment)
        : base("postgres", "Declare a replicated PostgreSQL, which Patroni runs.", environment)
    {
        Add(_name);
        Add(_address);
        Add(_nodes);
        Add(_clients);
        Add(_port);
        Add(_adopt);
        Add(_backup);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create postgres pg 10.1.4.164/24", "A primary on one host, and a replica on each other."),
        ("mkctl create postgres pg 10.1.4.164/24 --adopt vapp1 --dry-run", "Says how vapp1's database would be kept."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new PostgresRecipe
        {
            Name = session.Value(_name),
            Address = session.Value(_address),
            Hosts = { (session.Value(_nodes) ?? []).Select(HostOf) },
            Clients = { session.Value(_clients) ?? [] },
            Adopt = session.Value(_adopt) ?? "",
            Backup = session.Value(_backup) ?? "",
        };
        if (session.Value(_port) is { } port)
        {
            recipe.Port = port;
        }

        return await RecipeCalls.ExpandAsync(session, new() { Postgres = recipe }, OptionOf, cancellation);
    }

    private static RecipeHost HostOf(string text) => text.Split('=', 2) is [var node, var address]
        ? new() { Node = node, Address = address }
        : new() { Node = text };

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        "address" => _address.Name,
        "clients" or "port" or "adopt" or "backup" => $"--{field}",
        _ => _nodes.Name,
    };
}
