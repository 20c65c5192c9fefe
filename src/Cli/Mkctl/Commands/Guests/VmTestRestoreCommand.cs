using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm test-restore</c>.</summary>
internal sealed class VmTestRestoreCommand : GuestJobCommand
{
    private readonly Option<string?> _pool = new("--pool")
    {
        Description = "The pool for the copy. Default: that of the guest's first disk.",
        HelpName = "POOL",
    };

    /// <summary>Creates the command.</summary>
    public VmTestRestoreCommand(CommandEnvironment environment)
        : base("test-restore", "Restore the newest backup, boot it without a network, and remove it.", environment)
    {
        Add(Guest);
        Add(_pool);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm test-restore web", "For one each month: mkctl set web restore-test-interval=30d"),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) =>
        new() { TestRestore = new() { Guest = session.Value(Guest), Pool = session.Value(_pool) ?? "" } };

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"The newest backup of {spec.TestRestore.Guest} was restored and has booted. The copy is removed.";
}
