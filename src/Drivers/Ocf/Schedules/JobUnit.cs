using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Runs scheduled jobs as transient units, which outlive the driver and keep their results.</summary>
internal sealed partial class JobUnit(SystemdBus bus, IDriverSession session) : IJobHost
{
    private const string RunPrefix = "Run ";

    private static readonly HostTool Env = new("env", "coreutils", TimeSpan.FromSeconds(10));
    private static readonly HostTool Launcher = new("systemd-run", "systemd", TimeSpan.FromSeconds(10));
    private static readonly HostTool Control = new("systemctl", "systemd", TimeSpan.FromSeconds(10));

    public string Zone => TimeZoneInfo.TryFindSystemTimeZoneById(TimeZoneInfo.Local.Id, out var zone) ? zone.Id : "";

    public static string NameOf(string job) => $"microkernel-job-{job}.service";

    public async Task<DateTimeOffset?> NextDateAsync(
        string calendar, string zone, DateTimeOffset after, CancellationToken ct)
    {
        string[] environment = zone.Length > 0 ? [$"TZ={zone}"] : [];
        string[] arguments =
        [
            .. environment, "systemd-analyze", "calendar", $"--base-time=@{after.ToUnixTimeSeconds()}", "--", calendar,
        ];
        var result = await Env.TryRunAsync(ct, arguments);
        if (result.ExitCode != 0)
        {
            throw result.ExitCode == 1
                ? new AgentArgumentException(
                    "parameters[\"calendar\"]", "expected a calendar of systemd.time(7), such as 02:00 or Mon 06:30")
                : Env.Failure(result, arguments, Driver.V1.Outcome.FailedHere);
        }

        // A line in UTC follows unless the zone is UTC.
        return Elapse().Matches(result.StandardOutput) is [.., var last]
            ? DateTimeOffset.Parse(last.Groups[1].Value, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal)
            : null;
    }

    public async Task<JobUnitState> ReadUnitAsync(string job, CancellationToken ct)
    {
        var unit = await bus.ReadAsync(NameOf(job), ct);
        var run = unit.Description.StartsWith(RunPrefix, StringComparison.Ordinal)
            ? unit.Description.Split(' ')[1]
            : null;
        return unit switch
        {
            _ when run is null => new(Run: null),
            { Active: "failed" } => await bus.ReadEndingAsync(unit.Name, ct) is { IsStop: false } ending
                ? new(run, JobOutcome.Failed, ending.Text)
                : new(run, JobOutcome.CutOff),
            { Active: "active", Sub: "exited" } => new(run, JobOutcome.Succeeded),
            { IsAtRest: true } => new(run, JobOutcome.CutOff),
            _ => new(run, JobOutcome.Running),
        };
    }

    public async Task LaunchAsync(string job, string run, JobSettings settings, CancellationToken ct)
    {
        // systemd would expand the variables in an argument.
        var script = settings.Command ?? $"exec systemctl start --wait -- {ShellCommand.Quoted(settings.Unit!)}";
        string[] user = settings.User is { } name ? [$"--uid={name}"] : [];
        await Launcher.RunAsync(
            ct,
            [
                $"--unit={NameOf(job)}", $"--description={RunPrefix}{run} of the job {job}", "--service-type=oneshot",
                "--remain-after-exit", "--no-block", "--quiet", $"--setenv=MICROKERNEL_COMMAND={script}", .. user,
                "/bin/sh", "-c", "eval \"$$MICROKERNEL_COMMAND\"",
            ]);
    }

    public async Task RemoveAsync(string job, string? unit, TimeSpan patience, CancellationToken ct)
    {
        string[] own = unit is null ? [] : [Path.HasExtension(unit) ? unit : unit + UnitFiles.Service];
        foreach (var name in own.Prepend(NameOf(job)))
        {
            if (!(await bus.ReadAsync(name, ct)).IsAtRest)
            {
                await StopAsync(name, patience, ct);
            }
        }

        // It fails for a unit that systemd has forgotten already.
        await Control.TryRunAsync(ct, "reset-failed", NameOf(job));
    }

    public Task<string> ChangeRecordAsync(string job, Func<string, string> change, CancellationToken ct) =>
        new StoredText(session, $"ocf/jobs/{job}").ChangeAsync(change, ct);

    private async Task StopAsync(string unit, TimeSpan patience, CancellationToken ct)
    {
        var stop = bus.RunJobAsync("StopUnit", unit, ct);
        try
        {
            await stop.WaitAsync(patience, ct);
        }
        catch (TimeoutException)
        {
            await Control.TryRunAsync(ct, "kill", "--signal=KILL", "--", unit);
            await stop;
        }
    }

    [GeneratedRegex(@"^ *(?:Next elapse|\(in UTC\)): \w+ (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)", RegexOptions.Multiline)]
    private static partial Regex Elapse();
}
