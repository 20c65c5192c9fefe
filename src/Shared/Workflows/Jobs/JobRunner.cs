using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Runs the stored jobs for as long as the core names this node as their runner.</summary>
/// <param name="core">The API of this node's core.</param>
/// <param name="isOwn">Tells whether this process acts for a node.</param>
/// <param name="time">The clock.</param>
public sealed class JobRunner(CallInvoker core, Func<string, bool> isOwn, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Ends only when it is cancelled.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        var running = new Dictionary<uint, Task>();
        while (true)
        {
            foreach (var (id, ended) in running.Where(one => one.Value.IsCompleted).ToList())
            {
                running.Remove(id);
                await ended;
            }

            foreach (var job in (await OwnJobsAsync(ct)).Where(job => !running.ContainsKey(job.Id)))
            {
                running[job.Id] = FollowAsync(job.Id, ct);
            }

            await Task.Delay(PollInterval, time, ct);
        }
    }

    private async Task FollowAsync(uint id, CancellationToken ct)
    {
        var calls = new OwnCalls(this, id, ct);
        var stepper = new JobStepper(calls, time);
        while (await calls.ReadJobAsync() is { } job)
        {
            var next = await StepAsync(stepper, job);
            var isStored = next.Equals(job) || await TryStoreAsync(next, ct);
            await Task.Delay(isStored ? stepper.Pause : PollInterval, time, ct);
        }
    }

    private static async Task<Job> StepAsync(JobStepper stepper, Job job)
    {
        try
        {
            return await stepper.StepAsync(job);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // Otherwise this job would end the sidecar again at each start, and hold up all others.
            var failure = new JobFailure { Kind = JobFailureKind.Failed, Message = $"Internal error: {e.Message}" };
            return new Job(job) { State = JobState.Failed, Failure = failure };
        }
    }

    private async Task<bool> TryStoreAsync(Job job, CancellationToken ct)
    {
        try
        {
            await CallAsync((to, options) => Jobs(to).UpdateJobAsync(new() { Job = job }, options), ReadTimeout, ct);
            return true;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    /// <summary>The read needs a quorum, so a node that is cut off has no jobs.</summary>
    private async Task<List<Job>> OwnJobsAsync(CancellationToken ct)
    {
        try
        {
            var all = await CallAsync((to, options) => Jobs(to).ListJobsAsync(new(), options), ReadTimeout, ct);
            return [.. all.Jobs.Where(job => job.State == JobState.Running && isOwn(all.Runner))];
        }
        catch (RpcException)
        {
            return [];
        }
    }

    private static JobService.JobServiceClient Jobs(CallInvoker to) => new(to);

    private async Task<T> CallAsync<T>(
        Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start, TimeSpan timeout, CancellationToken ct)
    {
        using var timer = new CancellationTokenSource(timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timer.Token);
        using var call = start(core, new CallOptions(cancellationToken: limit.Token));
        return await call;
    }

    /// <summary>Confirms before each change that the job has been neither cancelled nor taken over.</summary>
    private sealed class OwnCalls(JobRunner runner, uint id, CancellationToken ct) : JobCalls
    {
        private Job? _read;

        public async Task<Job?> ReadJobAsync() => _read = await FindAsync();

        public override Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            runner.CallAsync(start, ReadTimeout, ct);

        public override async Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start) =>
            await FindAsync() is { } job && job.Equals(_read)
                ? await runner.CallAsync(start, ChangeTimeout, ct)
                : throw new RpcException(new Status(StatusCode.Aborted, "the job is passing to another node"));

        private async Task<Job?> FindAsync() => (await runner.OwnJobsAsync(ct)).Find(job => job.Id == id);
    }
}
