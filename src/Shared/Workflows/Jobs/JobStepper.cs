using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Advances one job a step at a time, and keeps its time limits. The caller stores each result.</summary>
public sealed class JobStepper(JobCalls calls, TimeProvider time)
{
    private const int LastingAttempts = 4, DetailsMax = 10;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PhaseTimeoutDefault = TimeSpan.FromHours(1);

    private long _phaseBegan = time.GetTimestamp();
    private int _failedAttempts;

    /// <summary>Gets the time to let pass before the next step.</summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>Returns the job as it is after one attempt at its phase.</summary>
    public async Task<Job> StepAsync(Job stored)
    {
        var job = stored.Clone();
        job.Checkpoint ??= new JobCheckpoint();
        var step = Limit(job, await AttemptAsync(job));
        Pause = step.Pause + (step is JobStep.Wait ? RetryInterval : TimeSpan.Zero);
        job.Waiting = (step as JobStep.Wait)?.Reason ?? "";
        switch (step)
        {
            case JobStep.Enter next:
                job.Phase = next.Phase;
                break;
            case JobStep.Finish:
                job.State = JobState.Succeeded;
                job.Situation = "";
                break;
            case JobStep.Fail fail when DisposalSteps.IsDue(job):
                job.Checkpoint.Failure = FailureOf(fail);
                job.Phase = JobPhase.Discarding;
                break;
            case JobStep.Fail fail:
                job.State = JobState.Failed;
                job.Failure = job.Checkpoint.Failure ?? FailureOf(fail);
                break;
        }

        if (job.State != JobState.Running)
        {
            // Some jobs are kept for as long as their guests.
            job.Checkpoint.Objects.Clear();
            job.Checkpoint.Doomed.Clear();
        }

        return job;
    }

    private static JobFailure FailureOf(JobStep.Fail fail) => new()
    {
        Kind = fail.Kind,
        Message = fail.Message,
        Remedy = fail.Remedy,
        Details = { fail.Details.Distinct().Take(DetailsMax) },
    };

    private static JobStep StepOf(Status status) => status.StatusCode switch
    {
        StatusCode.Unavailable or StatusCode.DeadlineExceeded or StatusCode.Cancelled or StatusCode.Internal
            or StatusCode.Aborted or StatusCode.ResourceExhausted => new JobStep.Wait(status.Detail),
        StatusCode.NotFound => new JobStep.Fail(status.Detail, JobFailureKind.NotFound),
        StatusCode.FailedPrecondition => new JobStep.Fail(status.Detail, JobFailureKind.Refused) { MustLast = true },
        StatusCode.InvalidArgument or StatusCode.PermissionDenied =>
            new JobStep.Fail(status.Detail, JobFailureKind.Refused),
        _ => new JobStep.Fail(status.Detail),
    };

    private static JobStep.Fail StepOf(RecipeMistake mistake) => mistake.Kind switch
    {
        RecipeMistakeKind.Invalid => new($"{mistake.Field}: {mistake.Message}", JobFailureKind.Invalid),
        RecipeMistakeKind.NotFound => new($"{mistake.Message}.", JobFailureKind.NotFound, mistake.Remedy),
        _ => new($"{mistake.Message}.", JobFailureKind.Refused, mistake.Remedy) { Details = mistake.Details },
    };

    private async Task<JobStep> AttemptAsync(Job job)
    {
        try
        {
            return await JobSteps.TakeAsync(job, calls);
        }
        catch (RpcException e)
        {
            return StepOf(e.Status);
        }
        catch (MistakeException e)
        {
            return StepOf(e.Mistake);
        }
    }

    private JobStep Limit(Job job, JobStep step)
    {
        _failedAttempts = step is JobStep.Fail ? _failedAttempts + 1 : 0;
        if (step is JobStep.Fail { MustLast: true } doubt && _failedAttempts < LastingAttempts)
        {
            return new JobStep.Wait(doubt.Details is [var first, ..] ? first : doubt.Message);
        }

        if (step is not JobStep.Wait { IsUnlimited: false } wait)
        {
            _phaseBegan = time.GetTimestamp();
            return step;
        }

        var timeout = job.Spec.PhaseTimeout?.ToTimeSpan() ?? PhaseTimeoutDefault;
        if (time.GetElapsedTime(_phaseBegan) <= timeout)
        {
            return step;
        }

        var doing = $"{job.Phase} {job.Node}".TrimEnd();
        return wait.Finally ?? new JobStep.Fail(
            $"{doing}: not done within {DurationText.Format(timeout)}: {wait.Reason}.", JobFailureKind.Timeout);
    }
}
