using System.Runtime.InteropServices;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Jobs;

/// <summary>Starts a job and follows it. Where the cluster cannot run jobs, mkctl takes the same steps.</summary>
internal sealed class JobClient(CommandSession session)
{
    /// <summary>Polling, unlike a stream, passes on to another server when one reboots.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private volatile bool _isTerminated;

    /// <summary>Gets the node on whose host this runs, if any.</summary>
    public string? OwnNode { get; init; }

    private TimeProvider Time => session.Terminal.Time;

    /// <summary>Makes the checks with which a job begins, so that nobody confirms what would be refused.</summary>
    /// <exception cref="CommandFailure">It is not possible.</exception>
    public async Task CheckAsync(JobSpec spec, CancellationToken cancellation) =>
        Judge(await new JobStepper(new LocalJobCalls(session, cancellation), Time).StepAsync(LocalJob(spec)));

    /// <summary>Returns the job when it has succeeded. Ctrl-C cancels it, but SIGTERM does not.</summary>
    /// <exception cref="CommandFailure">It has failed, or somebody else has cancelled it.</exception>
    public async Task<Job> RunAsync(JobSpec spec, CancellationToken cancellation)
    {
        spec.PhaseTimeout ??= WaitOption.TimeoutOf(session).ToDuration();
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => _isTerminated = true);
        cancellation.ThrowIfCancellationRequested();
        if (await TryStartAsync(spec) is not { } job)
        {
            return Judge(await RunHereAsync(LocalJob(spec), cancellation));
        }

        try
        {
            return await FollowAsync(job, cancellation);
        }
        catch (OperationCanceledException)
        {
            await InterruptAsync(job.Id);
            throw;
        }
    }

    /// <summary>Shows a job's progress, and returns it when it has succeeded.</summary>
    /// <exception cref="CommandFailure">It has not, or no server has answered for as long as a phase takes.</exception>
    public async Task<Job> FollowAsync(Job job, CancellationToken cancellation)
    {
        using var view = new JobView(session);
        var patience = job.Spec.PhaseTimeout?.ToTimeSpan() ?? WaitOption.TimeoutOf(session);
        var answered = Time.GetTimestamp();
        while (job.State == JobState.Running)
        {
            await view.ShowAsync(job, cancellation);
            await Task.Delay(PollInterval, Time, cancellation);
            try
            {
                job = await FindAsync(job.Id, cancellation);
                answered = Time.GetTimestamp();
            }
            catch (CommandFailure e) when (e.ExitCode is ExitCodes.Unreachable or ExitCodes.Timeout)
            {
                if (Time.GetElapsedTime(answered) > patience)
                {
                    throw new CommandFailure(ExitCodes.Timeout, e.Message, Continues(job.Id), e.Details);
                }
            }
        }

        await view.ShowAsync(job, cancellation);
        return Judge(job);
    }

    /// <summary>Returns all jobs.</summary>
    public Task<ListJobsResponse> ListAsync(CancellationToken cancellation) => session.Cluster.CallAsync(
        (invoker, options) => Jobs(invoker).ListJobsAsync(new(), options), cancellation, isRead: true);

    /// <summary>Returns one job.</summary>
    public async Task<Job> FindAsync(uint id, CancellationToken cancellation) =>
        (await ListAsync(cancellation)).Jobs.FirstOrDefault(job => job.Id == id)
        ?? throw new CommandFailure(ExitCodes.NotFound, $"There is no job {id}.", "See 'mkctl job list'.");

    /// <summary>Cancels a job, and returns it.</summary>
    public async Task<Job> CancelAsync(uint id, CancellationToken cancellation) => (await session.Cluster.CallAsync(
        (invoker, options) => Jobs(invoker).CancelJobAsync(new() { Id = id }, options), cancellation)).Job;

    private static JobService.JobServiceClient Jobs(CallInvoker invoker) => new(invoker);

    private static string Continues(uint id) =>
        $"The job continues: see 'mkctl job watch {id}' and 'mkctl job cancel {id}'.";

    private static Job Judge(Job job)
    {
        if (job.Failure is not { } failure)
        {
            return job;
        }

        var exitCode = failure.Kind switch
        {
            JobFailureKind.Invalid => ExitCodes.Usage,
            JobFailureKind.NotFound => ExitCodes.NotFound,
            JobFailureKind.Refused => ExitCodes.Refused,
            JobFailureKind.Conflict => ExitCodes.Conflict,
            JobFailureKind.Timeout => ExitCodes.Timeout,
            _ => ExitCodes.Failed,
        };
        var next = $"{failure.Remedy} {job.Situation}".Trim();
        throw new CommandFailure(exitCode, failure.Message, next.Length > 0 ? next : null, failure.Details);
    }

    private Job LocalJob(JobSpec spec) => new()
    {
        Spec = spec,
        State = JobState.Running,
        Phase = JobPhase.Checking,
        Started = Time.GetUtcNow().ToTimestamp(),
    };

    /// <summary>Not interrupted, because only its answer tells which job to cancel.</summary>
    private async Task<Job?> TryStartAsync(JobSpec spec)
    {
        try
        {
            return (await session.CallAsync(
                "Starting the job", (invoker, options) => Jobs(invoker).StartJobAsync(new() { Spec = spec }, options),
                CancellationToken.None)).Job;
        }
        catch (CommandFailure e) when (e.IsUnknownCall || (e.Refusal == StatusCode.InvalidArgument && spec.IsNew()))
        {
            // A core of the previous release finds no work in a new job.
            return null;
        }
    }

    private async Task InterruptAsync(uint id)
    {
        try
        {
            var job = await FindAsync(id, CancellationToken.None);
            session.Remark(job.Phase == JobPhase.Rebooting && job.Node == OwnNode
                ? $"This host reboots. {Continues(id)}"
                : _isTerminated ? Continues(id)
                : $"Interrupted. {(await CancelAsync(id, CancellationToken.None)).Situation}");
        }
        catch (CommandFailure e)
        {
            session.Remark($"{e.Message} {Continues(id)}");
        }
    }

    private async Task<Job> RunHereAsync(Job job, CancellationToken cancellation)
    {
        if (job.Spec.Patch is not null)
        {
            session.Remark("Not all nodes run microkernel-jobs, so the patch stops if this command ends.");
        }
        else if (job.Spec.RestartDatabase is not null)
        {
            session.Remark("Not all nodes can run this job, so the restart stops if this command ends.");
        }

        var stepper = new JobStepper(new LocalJobCalls(session, cancellation), Time);
        try
        {
            using var view = new JobView(session);
            while (job.State == JobState.Running)
            {
                await Task.Delay(stepper.Pause, Time, cancellation);
                job = await stepper.StepAsync(job);
                await view.ShowAsync(job, cancellation);
            }

            return job;
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Interrupted. {job.Situation}");
            throw;
        }
    }
}
