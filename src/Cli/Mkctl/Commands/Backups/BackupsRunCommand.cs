using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl backups run</c>: what the packaged timer runs.</summary>
internal sealed class BackupsRunCommand : ClusterCommand
{
    private readonly Option<bool> _now = new("--now") { Description = "Take it even if it is not due." };
    private readonly LocalDaemon _daemon = new();

    public BackupsRunCommand(CommandEnvironment environment)
        : base("run", "Take this node's scheduled backup if it is due, and show the schedule.", environment)
    {
        Add(_now);
        _daemon.AddTo(this);
    }

    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl backups run --now", "Before a major change."),
    ];

    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var backups = await ScheduledBackups.OpenAsync(session, cancellation);
        var schedule = await backups.ReadAsync() ?? throw new CommandFailure(
            ExitCodes.NotFound, $"{backups.NodeName} has no scheduled backups.", "Run 'mkctl backups schedule'.");
        var age = (session.Terminal.Time.GetUtcNow() - schedule.Last.ToDateTimeOffset()).Duration();
        // The timer's nearest turn, or each backup would come one turn later than the last.
        var isDue = age >= schedule.Interval.ToTimeSpan() - (BackupTimer.Period / 2) || schedule.Failure.Length > 0;
        backups.Print(isDue || session.Value(_now)
            ? await backups.TakeAsync(schedule, _daemon, reason => new(schedule) { Failure = reason })
            : schedule);
        return ExitCodes.Ok;
    }
}
