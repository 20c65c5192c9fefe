using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm refresh</c>.</summary>
internal sealed class VmRefreshCommand : GuestJobCommand
{
    /// <summary>Creates the command.</summary>
    public VmRefreshCommand(CommandEnvironment environment)
        : base("refresh", "Bring a standby copy to the newest backup now.", environment)
    {
        Add(Guest);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm refresh web", "The cluster does this by itself within 15 minutes of a backup."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) =>
        new() { FollowGuest = new() { Guest = session.Value(Guest) } };

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"{spec.FollowGuest.Guest} has the newest backup.";
}
