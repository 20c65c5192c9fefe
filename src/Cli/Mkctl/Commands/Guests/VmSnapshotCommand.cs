using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm snapshot</c>.</summary>
internal sealed class VmSnapshotCommand : GuestJobCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Name of the snapshot." };

    /// <summary>Creates the command.</summary>
    public VmSnapshotCommand(CommandEnvironment environment)
        : base("snapshot", "Copy a guest's disks as they are now, for a later rollback.", environment)
    {
        Add(Guest);
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm snapshot web before-update", "It takes as much space as the guest, which keeps running."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) =>
        new() { SnapshotGuest = new() { Guest = session.Value(Guest), Name = session.Value(_name) } };

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"The snapshot is safe. To go back: mkctl vm rollback {spec.SnapshotGuest.Guest} {spec.SnapshotGuest.Name}";
}
