using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm backup</c>.</summary>
internal sealed class VmBackupCommand : ClusterCommand
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long the status may say nothing of the backup before it counts as lost.</summary>
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(30);

    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "An existing directory on the guest's host. Default: its parameter backup-directory.",
        HelpName = "DIRECTORY",
    };

    /// <summary>Creates the command.</summary>
    public VmBackupCommand(CommandEnvironment environment)
        : base("backup", "Back up a guest now. If you interrupt this, the backup continues.", environment)
    {
        Add(_name);
        Add(_to);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm backup web --to /backup", "For one every night: mkctl set web backup-directory=/backup"),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var guest = await VmListCommand.FindAsync(session, session.Value(_name), cancellation);
        var request = new StartGuestBackupRequest
        {
            Guest = guest.Domain,
            Directory = LocalFiles.PathOf(session, _to) ?? "",
        };
        var begun = await session.CallAsync(
            "Starting the backup",
            (via, options) => new GuestService.GuestServiceClient(via).StartGuestBackupAsync(request, options),
            cancellation);
        var (node, path) = (begun.Backup.Node, await WaitAsync(session, guest.Name, begun.Backup, cancellation));
        session.Print(
            new Struct { Fields = { ["node"] = Value.ForString(node), ["path"] = Value.ForString(path) } },
            [$"Resource/{guest.Name}"], () => session.Out.WriteLine($"{guest.Name} is backed up to {path} on {node}."));
        return ExitCodes.Ok;
    }

    private static async Task<string> WaitAsync(
        CommandSession session, string guest, GuestBackupRun begun, CancellationToken cancellation)
    {
        var (time, doing) = (session.Terminal.Time, $"Backing up {guest}");
        using var progress = new Progress(session, doing);
        var start = time.GetTimestamp();
        for (var heard = start; time.GetElapsedTime(heard) < ReportTimeout;)
        {
            switch (begun.HasFailure ? begun : await LookAsync(session, guest, begun, cancellation))
            {
                case { HasPath: true } done:
                    return done.Path;
                case { HasFailure: true } failed:
                    throw new CommandFailure(
                        ExitCodes.Failed, $"{doing} failed on {failed.Node}: {failed.Failure}", "Fix that and repeat.");
                case { } run when time.GetElapsedTime(start) > session.GivenTimeout:
                    throw WaitOption.TooLong(doing, session.GivenTimeout!.Value, $"{run.Percent}% are copied", []);
                case { } run:
                    progress.Show($"{run.Percent}%");
                    heard = time.GetTimestamp();
                    break;
                default:
                    break;
            }

            await Task.Delay(LookInterval, time, cancellation);
        }

        throw new CommandFailure(
            ExitCodes.Failed, $"{begun.Node} no longer reports the backup.",
            "See 'mkctl vm backups' for whether it ended.");
    }

    /// <summary>Null while no server answers, or the host reports another backup.</summary>
    private static async Task<GuestBackupRun?> LookAsync(
        CommandSession session, string guest, GuestBackupRun begun, CancellationToken cancellation)
    {
        try
        {
            var list = await session.Cluster.CallAsync(
                (via, options) => new GuestService.GuestServiceClient(via).ListGuestsAsync(new(), options),
                cancellation, isRead: true);
            return list.Guests.Where(one => one.Name == guest).SelectMany(one => one.BackupRuns)
                .FirstOrDefault(run => run.Node == begun.Node && run.Id == begun.Id);
        }
        catch (CommandFailure e) when (e.ExitCode is ExitCodes.Unreachable or ExitCodes.Timeout)
        {
            return null;
        }
    }
}
