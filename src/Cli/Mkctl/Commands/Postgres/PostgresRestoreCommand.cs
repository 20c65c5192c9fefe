using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Jobs;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres restore</c>.</summary>
internal sealed class PostgresRestoreCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "The time to return to, such as 14:00 or 2h. Default: the newest state that was archived.",
        HelpName = "TIME",
    };

    private readonly Option<uint> _timeline = new("--timeline")
    {
        Description = "If two copies have written to the backups, the timeline of the one to restore.",
        HelpName = "NUMBER",
    };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public PostgresRestoreCommand(CommandEnvironment environment)
        : base("restore", "Put a database back to its backups. Its present data is kept aside.", environment)
    {
        Add(_name);
        Add(_to);
        Add(_timeline);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres restore pg --to 14:00", "Undoes all writes since then, and ends with a streaming replica."),
        ("mkctl postgres restore pg", "On new hosts, after you have applied its manifests."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var spec = new JobSpec { RestoreDatabase = new() { Database = name, Timeline = session.Value(_timeline) } };
        session.IfGiven(
            _to,
            time => spec.RestoreDatabase.To = new MomentText(session.Terminal.Time).Read("--to", time).ToTimestamp());
        var state = spec.RestoreDatabase.To is { } to ? $"its state of {to.ToDateTime():u}" : "its newest state";
        var jobs = new JobClient(session);
        if (!session.Value(_yes))
        {
            await jobs.CheckAsync(spec, cancellation);
            var question = $"{name} will be stopped, and put back to {state}. Type its name to confirm: ";
            if (!Confirmation.Confirms(session, question, name, _yes.Name))
            {
                throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
            }
        }

        var job = await jobs.RunAsync(spec, cancellation);
        session.Print(job, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is put back to {state}."));
        return ExitCodes.Ok;
    }
}
