using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Cli.Commands.Backups;

/// <summary><c>mkctl backups schedule</c>: a schedule whose first backup fails is not kept.</summary>
internal sealed class BackupsScheduleCommand : ClusterCommand
{
    private const uint KeepDefault = 14, KeepMax = 10_000;

    private readonly Argument<string> _directory = new("DIRECTORY") { Description = "Where the files go." };
    private readonly Option<TimeSpan?> _every =
        OptionValues.Duration("--every", "Time between two backups, at least 5m. Default: 24h.");

    private readonly Option<uint?> _keep =
        OptionValues.Count("--keep", $"How many of this node's scheduled backups are kept. Default: {KeepDefault}.");

    private readonly Option<string?> _passphrase = new(PassphraseOption.Flag)
    {
        Description = "Add this node's keys and settings under the passphrase in the first line of this file.",
        HelpName = "PATH",
    };

    private readonly LocalDaemon _daemon = new();

    public BackupsScheduleCommand(CommandEnvironment environment)
        : base("schedule", "Have this node take and verify backups regularly, beginning now.", environment)
    {
        Add(_directory);
        Add(_every);
        Add(_keep);
        Add(_passphrase);
        _daemon.AddTo(this);
    }

    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl backups schedule /var/backups --passphrase-file /root/passphrase",
            "Daily. The status reports a backup that fails or is missed."),
    ];

    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var wanted = Wanted(session);
        var backups = await ScheduledBackups.OpenAsync(session, cancellation);
        var before = await backups.ReadAsync();
        // The first backup is to hold its own schedule.
        await backups.ReplaceAsync(before, wanted);
        backups.Print(await backups.TakeAsync(wanted, _daemon, _ => before));
        if (!await BackupTimer.TrySwitchAsync(on: true, cancellation))
        {
            session.Remark(
                $"warning: {BackupTimer.Unit} was not started; have 'mkctl backups run' run every five minutes.",
                Tone.Warning);
        }

        return ExitCodes.Ok;
    }

    private BackupSchedule Wanted(CommandSession session)
    {
        var directory = session.Value(_directory);
        if (!Directory.Exists(directory))
        {
            throw CommandFailure.Usage("DIRECTORY", directory, "a directory that exists");
        }

        var every = session.Value(_every) ?? TimeSpan.FromDays(1);
        if (every < BackupTimer.Period)
        {
            throw CommandFailure.Usage("--every", DurationText.Format(every), "at least 5m");
        }

        var keep = session.Value(_keep) ?? KeepDefault;
        return new BackupSchedule
        {
            Directory = Path.GetFullPath(directory),
            Interval = every.ToDuration(),
            Keep = keep is > 0 and <= KeepMax
                ? keep
                : throw CommandFailure.Usage("--keep", $"{keep}", $"1 to {KeepMax}"),
            PassphraseFile =
                session.Value(_passphrase) is { } file ? Path.Combine(Environment.CurrentDirectory, file) : "",
            Last = session.Terminal.Time.GetUtcNow().ToTimestamp(),
        };
    }
}
