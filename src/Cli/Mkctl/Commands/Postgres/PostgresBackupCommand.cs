using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Create;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres backup</c>.</summary>
internal sealed class PostgresBackupCommand : ChangeCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    private readonly Option<string> _to = new("--to")
    {
        Description = "A directory on storage that all its hosts have mounted.",
        HelpName = "DIRECTORY",
        Required = true,
    };

    /// <summary>Creates the command.</summary>
    public PostgresBackupCommand(CommandEnvironment environment)
        : base("backup", "Have a database backed up nightly, and its WAL archived, by pgBackRest.", environment)
    {
        Add(_name);
        Add(_to);
        AddDryRun();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres backup pg --to /srv/backup", "Afterwards 'mkctl agent run pg-backup run' takes one more."),
    ];

    /// <inheritdoc/>
    protected override Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new PostgresBackupRecipe { Database = session.Value(_name), Directory = session.Value(_to) };
        return RecipeCalls.ExpandAsync(
            session, new() { PostgresBackup = recipe }, field => field == "directory" ? _to.Name : _name.Name,
            cancellation);
    }
}
