using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Migration;

namespace Microkernel.Cli.Commands.Migrate;

/// <summary><c>mkctl migrate status</c>: who manages the resources.</summary>
internal sealed class MigrateStatusCommand(CommandEnvironment environment)
    : ClusterCommand("status",
        "Show the progress of the cut-over, and which cluster manager is in charge.",
        environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl migrate status", "After a take-over or a roll-back was interrupted."),
        ("mkctl migrate status -o name", "Only the step, for scripts."),
    ];

    /// <summary>Creates <c>mkctl migrate</c> with its commands.</summary>
    public static Command CreateAll(CommandEnvironment environment) =>
        new("migrate", "Take the resources of a running Pacemaker over, or give them back, without stopping them.")
        {
            new MigrateCompareCommand(declares: false, environment),
            new MigrateCompareCommand(declares: true, environment),
            new MigrateSwitchCommand(takesOver: true, environment),
            new MigrateSwitchCommand(takesOver: false, environment),
            new MigrateStatusCommand(environment),
        };

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var cutOver = await CutOver.OpenAsync(session, cancellation);
        MigrationView.Print(session, await cutOver.DescribeAsync(cancellation));
        return ExitCodes.Ok;
    }
}
