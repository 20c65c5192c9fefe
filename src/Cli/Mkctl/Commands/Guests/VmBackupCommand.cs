using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;
using Microkernel.Workflows;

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
        Description = "An existing directory on its host, or a repository as in nas:. Default: that of its schedule.",
        HelpName = "PLACE",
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
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var guest = storage.Find("guest", GuestObjects.Agent, session.Value(_name));
        var request = new StartGuestBackupRequest
        {
            Guest = guest.InstanceName(),
            Directory = session.Value(_to) is [_, ..] to
                ? LocalFiles.PlaceOf(to)
                : LocalFiles.PathOf(session, _to) ?? "",
        };
        var begun = await TryStartAsync(session, request, cancellation)
            ?? await BackupDuringUpgrade.StartAsync(session, guest, request.Directory, storage.Status, cancellation);
        var (name, node) = (guest.Name(), begun.Node);
        var path = await WaitAsync(session, guest, begun, cancellation);
        session.Print(
            new Struct { Fields = { ["node"] = Value.ForString(node), ["path"] = Value.ForString(path) } },
            [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is backed up to {path} on {node}."));
        return ExitCodes.Ok;
    }

    private static async Task<GuestBackupRun?> TryStartAsync(
        CommandSession session, StartGuestBackupRequest request, CancellationToken cancellation)
    {
        try
        {
            return (await session.CallAsync(
                "Starting the backup",
                (via, options) => new GuestService.GuestServiceClient(via).StartGuestBackupAsync(request, options),
                cancellation)).Backup;
        }
        catch (CommandFailure e) when (e.IsUnknownCall)
        {
            return null;
        }
    }

    private static async Task<string> WaitAsync(
        CommandSession session, V1.Object guest, GuestBackupRun begun, CancellationToken cancellation)
    {
        var (time, doing) = (session.Terminal.Time, $"Backing up {guest.Name()}");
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
        CommandSession session, V1.Object guest, GuestBackupRun begun, CancellationToken cancellation) =>
        GuestList.Of([guest], await WaitOption.TryStatusAsync(session, cancellation) ?? new())
            .SelectMany(one => one.BackupRuns).FirstOrDefault(run => run.Node == begun.Node && run.Id == begun.Id);
}
