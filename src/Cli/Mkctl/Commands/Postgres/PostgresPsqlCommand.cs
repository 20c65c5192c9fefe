using System.CommandLine;
using System.Net;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Linux;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres psql</c>.</summary>
internal sealed class PostgresPsqlCommand : ClusterCommand
{
    /// <summary>
    /// Root needs no password on the host that has the database's address. On another member's, it can read the one
    /// that postgres got at first.
    /// </summary>
    private const string Script = """
        address=$1 port=$2 first=$3
        shift 3
        export PGHOST="$address" PGPORT="$port" PGUSER="${PGUSER:-postgres}"
        if [ "$(id -u)" = 0 ] && [ -n "$(ip -oneline address show to "$address")" ]; then
            unset PGHOST
            exec runuser -u postgres -- psql "$@"
        fi
        [ ! -r "$first" ] || export PGPASSWORD="${PGPASSWORD:-$(cat "$first")}"
        exec psql "$@"
        """;

    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    private readonly Argument<string[]> _words = new("ARGUMENT")
    {
        Description = "For psql, after --.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    /// <summary>Creates the command.</summary>
    public PostgresPsqlCommand(CommandEnvironment environment)
        : base("psql", "Open psql on a database's primary, as postgres.", environment)
    {
        Add(_name);
        Add(_words);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres psql pg", "If you have changed the password, run it on the primary's host."),
        ("mkctl postgres psql pg -- -d shop -c 'table orders'", "Runs one query."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var members = DatabaseMembers.Find(await session.ReadStatusAsync($"Looking for {name}", cancellation), name)
            ?? throw DatabaseMembers.NotFound(name);
        if (members.Primary is null || !IPEndPoint.TryParse(members.Gateway.Database.Address, out var address))
        {
            throw new CommandFailure(ExitCodes.Refused, $"{name} has no primary.", "See 'mkctl status'.");
        }

        // As a child, psql would lose its parent at each Ctrl-C.
        var password = $"/etc/microkernel/patroni/{name}/superuser-password";
        var reason = ProgramReplacement.Execute(
            "/bin/sh",
            ["-c", Script, "sh", $"{address.Address}", $"{address.Port}", password, .. session.Value(_words)]);
        throw new CommandFailure(ExitCodes.Failed, $"psql cannot be started: {reason}.");
    }
}
