using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Jobs;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres delete</c>. If it is interrupted, the same command completes it.</summary>
internal sealed class PostgresDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    /// <summary>Creates the command.</summary>
    public PostgresDeleteCommand(CommandEnvironment environment)
        : base("delete", "Stop a database, and delete its objects and keys. Its data is kept.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres delete pg", "'mkctl create postgres pg ADDRESS' brings it back with its data."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var spec = new JobSpec { DeleteDatabase = new() { Database = name } };
        var job = await new JobClient(session).RunAsync(spec, cancellation);
        session.Print(job.Deleted, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} is deleted. Its data is kept on the hosts, in /var/lib/postgresql/patroni/{name}, "
            + $"and its certificate in the Secret {name}-tls."));
        return ExitCodes.Ok;
    }
}
