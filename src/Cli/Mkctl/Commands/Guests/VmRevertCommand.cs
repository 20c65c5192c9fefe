using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm revert</c>.</summary>
internal sealed class VmRevertCommand : GuestJobCommand
{
    private readonly Argument<string> _backup = new("BACKUP")
    {
        Description = "A backup's path, as 'mkctl vm backups' lists it.",
    };

    /// <summary>Creates the command.</summary>
    public VmRevertCommand(CommandEnvironment environment)
        : base("revert", "Put a guest back to a backup, in place. Its present disks are kept.", environment)
    {
        Add(Guest);
        Add(_backup);
        Add(Yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm revert web /backup/office/web/20270101T020000Z", "web is restarted once the backup is copied."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) => new()
    {
        RevertGuest = new() { Guest = session.Value(Guest), Backup = LocalFiles.PlaceOf(session.Value(_backup)) },
    };

    /// <inheritdoc/>
    protected override string DangerOf(JobSpec spec) =>
        $"{spec.RevertGuest.Guest} will be restarted from {spec.RevertGuest.Backup}.";

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"{spec.RevertGuest.Guest} is put back to {spec.RevertGuest.Backup}.";
}
