using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm revert</c>.</summary>
internal sealed class VmRevertCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    private readonly Argument<string> _backup = new("BACKUP")
    {
        Description = "A backup's path, as 'mkctl vm backups' lists it.",
    };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public VmRevertCommand(CommandEnvironment environment)
        : base("revert", "Put a guest back to a backup, in place. Its present disks are kept.", environment)
    {
        Add(_name);
        Add(_backup);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm revert web /backup/office/web/20270101T020000Z", "web is restarted once the backup is copied."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var path = LocalFiles.PlaceOf(session.Value(_backup));
        var spec = new JobSpec { RevertGuest = new RevertGuestJob { Guest = name, Backup = path } };
        var jobs = new JobClient(session);
        if (!session.Value(_yes))
        {
            await jobs.CheckAsync(spec, cancellation);
            var question = $"{name} will be restarted from {path}. Type its name to confirm: ";
            if (!Confirmation.Confirms(session, question, name, _yes.Name))
            {
                throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
            }
        }

        var job = await jobs.RunAsync(spec, cancellation);
        var backup = job.Spec.RevertGuest.Backup;
        session.Print(job, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is put back to {backup}."));
        return ExitCodes.Ok;
    }
}
