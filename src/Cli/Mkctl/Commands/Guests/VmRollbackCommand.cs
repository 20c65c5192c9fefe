using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm rollback</c>.</summary>
internal sealed class VmRollbackCommand : GuestJobCommand
{
    private readonly Argument<string> _name = new("SNAPSHOT") { Description = "Name of the snapshot." };

    /// <summary>Creates the command.</summary>
    public VmRollbackCommand(CommandEnvironment environment)
        : base("rollback", "Restart a guest on one of its snapshots. Its present disks are kept.", environment)
    {
        Add(Guest);
        Add(_name);
        Add(Yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm rollback web before-update", "The snapshot becomes the guest's disks, and so is used up."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) => session.Value(_name) is [_, ..] name
        ? new() { RevertGuest = new() { Guest = session.Value(Guest), Snapshot = name } }
        : throw CommandFailure.Usage(_name.Name, "", "the name of a snapshot");

    /// <inheritdoc/>
    protected override string DangerOf(JobSpec spec) =>
        $"{spec.RevertGuest.Guest} will be restarted from its snapshot {spec.RevertGuest.Snapshot}.";

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"{spec.RevertGuest.Guest} is rolled back, and the snapshot {spec.RevertGuest.Snapshot} has become its disks.";
}
