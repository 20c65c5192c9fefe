using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm delete-snapshot</c>.</summary>
internal sealed class VmDeleteSnapshotCommand : GuestJobCommand
{
    private readonly Argument<string> _name = new("SNAPSHOT") { Description = "Name of the snapshot." };

    /// <summary>Creates the command.</summary>
    public VmDeleteSnapshotCommand(CommandEnvironment environment)
        : base("delete-snapshot", "Destroy a snapshot, and free its space.", environment)
    {
        Add(Guest);
        Add(_name);
        Add(Yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm delete-snapshot web before-update", "The guest is not affected."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) =>
        new() { DeleteSnapshot = new() { Guest = session.Value(Guest), Name = session.Value(_name) } };

    /// <inheritdoc/>
    protected override string DangerOf(JobSpec spec) =>
        $"The guest {spec.DeleteSnapshot.Guest} will lose its snapshot {spec.DeleteSnapshot.Name} for good.";

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"The snapshot {spec.DeleteSnapshot.Name} of {spec.DeleteSnapshot.Guest} is destroyed.";
}
