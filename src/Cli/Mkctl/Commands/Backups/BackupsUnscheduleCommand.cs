using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl backups unschedule</c>.</summary>
internal sealed class BackupsUnscheduleCommand : ClusterCommand
{
    public BackupsUnscheduleCommand(CommandEnvironment environment)
        : base("unschedule", "End this node's scheduled backups.", environment)
    {
    }

    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl backups unschedule", "The files stay."),
    ];

    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var backups = await ScheduledBackups.OpenAsync(session, cancellation);
        await backups.ReplaceAsync(await backups.ReadAsync(), null);
        await BackupTimer.TrySwitchAsync(on: false, cancellation);
        session.Print(
            StructuredResult.Of(("node", backups.NodeName)), [backups.NodeName],
            () => session.Out.WriteLine($"{backups.NodeName} takes no scheduled backups."));
        return ExitCodes.Ok;
    }
}
