using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Stops a database, recovers a backup on one host, and has the others copy it.</summary>
/// <remarks>The present data is touched only when the recovery has succeeded, and is then renamed.</remarks>
internal sealed class RestoreDatabaseSteps(Job job, JobCalls calls) : JobSteps
{
    private string Name => job.Spec.RestoreDatabase.Database;

    private string Patroni => $"{Name}-patroni";

    private string Stamp => $"{Format(job.Started, "yyyyMMdd-HHmmss")}-{job.Id}";

    private string[] Target =>
    [
        job.Spec.RestoreDatabase.To is { } to ? Format(to, "yyyy-MM-dd HH:mm:ss.ffffff'+00:00'") : "",
        $"{job.Spec.RestoreDatabase.Timeline}",
    ];

    private string Aside => $"{PatroniSettings.DataDirectoryOf(Name)}.before-{Stamp}";

    protected override async Task<JobStep> TakeAsync() => job.Phase switch
    {
        JobPhase.Checking => await CheckAsync(),
        JobPhase.Searching => await RunAsync(job.Node, ["check", .. Target]) ?? new JobStep.Enter(JobPhase.Declaring),
        JobPhase.Declaring => await DisableAsync(),
        JobPhase.Stopping => StepAfter($"Stopping {Name}", await calls.WaitAsync(Stopped))
            ?? new JobStep.Enter(JobPhase.Restoring),
        JobPhase.Restoring => await RecoverAsync(),
        JobPhase.Replacing => await ReplaceAsync(),
        JobPhase.Cleaning => await ResetAsync(),
        JobPhase.Enabling => await EnableAsync(),
        JobPhase.Syncing => await AwaitReplicaAsync(),
        _ => Unknown,
    };

    private WaitRequest Stopped =>
        new(Goal.Of(ResourceTarget.Stopped, [Patroni])) { Revision = job.Checkpoint.Revision };

    private static string Format(Timestamp time, string form) =>
        time.ToDateTime().ToString(form, CultureInfo.InvariantCulture);

    private async Task<DatabaseMembers> MembersAsync() =>
        DatabaseMembers.Find(await calls.StatusAsync(), Name) ?? throw DatabaseMembers.NotFound(Name);

    private async Task<JobStep> CheckAsync()
    {
        var (members, parts) = (await MembersAsync(), PostgresObjects.Find(Name, await calls.ListAsync()));
        var hosts = PostgresObjects.HostsOf(Name, parts);
        if (!parts.Exists(one => one.File is not null && one.Name() == PostgresBackups.FileOf(Name)))
        {
            return new JobStep.Fail(
                $"{Name} has no backups.", JobFailureKind.Refused,
                $"If a directory has them, name it: mkctl postgres backup {Name} --to DIRECTORY");
        }

        var absence = hosts.Except(members.Gateway.Nodes).Select(host => $"its gateway does not run on {host}");
        if ((members.Hold ?? absence.FirstOrDefault()) is { } obstacle)
        {
            return new JobStep.Fail($"{Name} cannot be restored while {obstacle}.", JobFailureKind.Refused)
            {
                MustLast = true,
            };
        }

        job.Node = members.Primary ?? hosts[0];
        job.Checkpoint.Hosts.Add([.. hosts.Except([job.Node]), job.Node]);
        return new JobStep.Enter(JobPhase.Searching);
    }

    /// <summary>Forced, because it also stops what depends on the database.</summary>
    private async Task SetRoleAsync(TargetRole role)
    {
        var patroni = await calls.GetAsync("Resource", Patroni);
        patroni.Resource.TargetRole = role;
        if (role == TargetRole.Stopped)
        {
            Holds.TakeOver(patroni, "targetRole");
        }

        var request = new ApplyRequest { Objects = { patroni }, Force = true };
        job.Checkpoint.Revision = (await calls.ApplyAsync(request)).Revision;
    }

    private async Task<JobStep> DisableAsync()
    {
        await SetRoleAsync(TargetRole.Stopped);
        job.Situation = $"{Name} is stopped, and has its data. To start it: mkctl enable {Patroni}";
        return new JobStep.Enter(JobPhase.Stopping);
    }

    private async Task<JobStep> RecoverAsync()
    {
        var step = await RunAsync(job.Node, ["prepare", .. Target]);
        job.Checkpoint.Setback = (step as JobStep.Fail)?.Message ?? "";
        return step is JobStep.Wait ? step : new JobStep.Enter(step is null ? JobPhase.Replacing : JobPhase.Enabling);
    }

    private async Task<JobStep> ReplaceAsync()
    {
        if (!(await calls.WaitAsync(Stopped)).Reached)
        {
            return new JobStep.Fail($"{Patroni} has been started meanwhile.", JobFailureKind.Conflict)
            {
                MustLast = true,
            };
        }

        job.Situation = $"{Name} is stopped, and its data may be in {Aside}. Repeat the restore.";
        var host = job.Checkpoint.Hosts[0];
        if (await RunAsync(host, [host == job.Node ? "install" : "set-aside"]) is { } unfinished)
        {
            return unfinished;
        }

        job.Checkpoint.Hosts.RemoveAt(0);
        return new JobStep.Enter(job.Checkpoint.Hosts.Count > 0 ? JobPhase.Replacing : JobPhase.Cleaning);
    }

    private async Task<JobStep> ResetAsync()
    {
        var answer = await calls.InstructAsync(new() { Node = job.Node, Resource = Name, Command = "admin-reset" });
        if (!answer.Succeeded)
        {
            return new JobStep.Wait(answer.Reason);
        }

        job.Notes.Add(new JobNote { Message = $"The earlier data is in {Aside} on each host that had some." });
        job.Situation = $"{Name} is restored. If it is stopped: mkctl enable {Patroni}";
        return new JobStep.Enter(JobPhase.Enabling);
    }

    private async Task<JobStep> EnableAsync()
    {
        await SetRoleAsync(TargetRole.Unspecified);
        await calls.CleanupAsync(Patroni);
        if (job.Checkpoint.Setback.Length == 0)
        {
            return new JobStep.Enter(JobPhase.Syncing);
        }

        job.Situation = $"{Name} starts again with the data that it had.";
        return new JobStep.Fail(job.Checkpoint.Setback);
    }

    private async Task<JobStep> AwaitReplicaAsync()
    {
        var members = await MembersAsync();
        return members is { Primary: not null, Successor: not null, Status.Transition: null }
            ? new JobStep.Finish()
            : new JobStep.Wait($"no replica streams yet; {members.Details}")
            {
                IsUnlimited = members.Details.Contains("creating replica", StringComparison.Ordinal),
            };
    }

    /// <summary>Returns null once a step of the script has succeeded. A boot of the host repeats it.</summary>
    private async Task<JobStep?> RunAsync(string host, string[] words)
    {
        var id = $"restore-{Stamp}-{words[0]}";
        var command = await calls.CommandAsync(host, id, offset: 0);
        if (!command.Started)
        {
            string[] line = ["python3", "-BEs", $"{PostgresBackups.Scripts}/restore.py", Name, Stamp, .. words];
            await calls.StartCommandAsync(new() { Node = host, Id = id, Command = { line } });
        }

        var lastLine = command.Output.ToStringUtf8().TrimEnd().Split('\n')[^1];
        if (command is { HasExitCode: true, ExitCode: 0 } && lastLine.Length > 0)
        {
            job.Notes.Add(new JobNote { Message = lastLine });
        }

        return command switch
        {
            { HasExitCode: false } => new JobStep.Wait($"{host} works on it") { IsUnlimited = true },
            { ExitCode: 0 } => null,
            _ => new JobStep.Fail($"{Name} cannot be restored: on {host}, {lastLine}."),
        };
    }
}
