using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Security;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.Jobs;

/// <summary>Keeps the jobs in the store. Their steps are taken by the jobs sidecar.</summary>
internal sealed class JobServiceImpl(
    ClusterTracker tracker, StateWriter writer, StoreHistory history, IQuorum quorum, EventRecorder events,
    SecretVault vault, TimeProvider time) : JobService.JobServiceBase
{
    private const int EndedMax = 20;

    private static readonly TimeSpan QuorumCheckInterval = TimeSpan.FromSeconds(5);

    public override async Task<StartJobResponse> StartJob(StartJobRequest request, ServerCallContext context)
    {
        var caller = Caller.Of(context);
        var ct = context.CancellationToken;
        JobPolicy.Validate(request.Spec);
        JobPolicy.Authorize(caller, ResourceScope.Of(caller, tracker.Current), request.Spec);
        while (true)
        {
            var snapshot = await ReadAsync(ct);
            JobPolicy.Admit(snapshot, request.Spec);
            var earlier = StoredJobs.Of(snapshot);
            var job = new Job
            {
                // Two concurrent starts choose the same id, so the later one is admitted again.
                Id = (earlier.LastOrDefault()?.Id ?? 0) + 1,
                Spec = request.Spec,
                State = JobState.Running,
                Phase = JobPhase.Checking,
                StartedBy = caller.Name,
                Started = time.GetUtcNow().ToTimestamp(),
                History = snapshot.History.Id,
                Checkpoint = new JobCheckpoint { Term = quorum.Term },
            };
            var expired = earlier.Where(one => one.State != JobState.Running).SkipLast(EndedMax - 1)
                .ExceptBy(StoredJobs.OfGuests(snapshot, earlier).Select(one => one.Id), one => one.Id);
            var trimming = new Transaction(expired.Take(EndedMax).Select(one => ApiTables.Jobs.Delete($"{one.Id}")));
            if (await TryWriteAsync(snapshot, job, trimming, ct))
            {
                events.Record(EventFactory.About(
                    "Job", $"{job.Id}", "JobStarted", Severity.Info, $"{caller.Name} has started {job.Title()}"));
                return new StartJobResponse { Job = job };
            }
        }
    }

    public override async Task<ListJobsResponse> ListJobs(ListJobsRequest request, ServerCallContext context)
    {
        var snapshot = await ReadAsync(context.CancellationToken);
        var caller = Caller.Of(context);
        return new ListJobsResponse
        {
            Jobs = { VisibleTo(caller, snapshot).Select(job => JobPolicy.ShownTo(caller, vault.Open(job))) },
            Runner = StoredJobs.Runner(snapshot) ?? "",
        };
    }

    public override async Task WatchJob(
        WatchJobRequest request, IServerStreamWriter<WatchJobResponse> responseStream, ServerCallContext context)
    {
        var caller = Caller.Of(context);
        var ct = context.CancellationToken;
        try
        {
            var snapshot = await ReadAsync(ct);
            while (true)
            {
                var job = JobPolicy.ShownTo(caller, Find(caller, snapshot, request.Id));
                await responseStream.SendAsync(new WatchJobResponse { Job = job }, ct);
                if (job.State != JobState.Running)
                {
                    return;
                }

                snapshot = await NextChangeAsync(job, ct);
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The caller ended the stream.
        }
    }

    public override async Task<CancelJobResponse> CancelJob(CancelJobRequest request, ServerCallContext context)
    {
        var caller = Caller.Of(context);
        var ct = context.CancellationToken;
        while (true)
        {
            var snapshot = await ReadAsync(ct);
            var job = Find(caller, snapshot, request.Id);
            JobPolicy.Authorize(caller, ResourceScope.Of(caller, snapshot), job.Spec);
            if (job.State != JobState.Running)
            {
                return new CancelJobResponse { Job = JobPolicy.ShownTo(caller, job) };
            }

            job.State = JobState.Cancelled;
            job.Failure = new JobFailure { Message = $"{caller.Name} has cancelled the job." };
            await TryWriteAsync(snapshot, job, new Transaction(), ct);
        }
    }

    public override async Task<UpdateJobResponse> UpdateJob(UpdateJobRequest request, ServerCallContext context)
    {
        var job = request.Job ?? new Job();
        var ct = context.CancellationToken;
        JobPolicy.Validate(job.Spec);
        var snapshot = await ReadAsync(ct);
        var isCurrent = Find(Caller.Of(context), snapshot, job.Id).State == JobState.Running
            && !HasChanged(snapshot, job);
        return isCurrent && await TryWriteAsync(snapshot, job, new Transaction(), ct)
            ? new UpdateJobResponse()
            : throw CallErrors.Aborted($"job {job.Id} has changed since it was read");
    }

    private static bool HasChanged(ClusterSnapshot now, Job job) =>
        now.RowsOf(ApiTables.Jobs).RevisionOf($"{job.Id}") != job.Revision || now.History.Id != job.History;

    private static List<Job> VisibleTo(Caller caller, ClusterSnapshot snapshot)
    {
        var scope = ResourceScope.Of(caller, snapshot);
        return StoredJobs.Of(snapshot).FindAll(job => JobPolicy.IsVisible(scope, job));
    }

    private Job Find(Caller caller, ClusterSnapshot snapshot, uint id) => vault.Open(
        VisibleTo(caller, snapshot).Find(job => job.Id == id) ?? throw CallErrors.NotFound($"there is no job {id}"));

    /// <summary>Until the leader has named the new history, the jobs of a backup would seem to be running.</summary>
    private async Task<ClusterSnapshot> ReadAsync(CancellationToken ct)
    {
        var snapshot = await writer.ReadBarrierAsync(ct);
        return history.IsDue(snapshot) ? throw CallErrors.Unavailable("the store has just been restored") : snapshot;
    }

    /// <summary>A node without a quorum hears of no change, so its caller must ask another one.</summary>
    private async Task<ClusterSnapshot> NextChangeAsync(Job job, CancellationToken ct)
    {
        while (quorum.HasQuorum)
        {
            using var timer = new CancellationTokenSource(QuorumCheckInterval, time);
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timer.Token);
            try
            {
                return await tracker.WaitUntilAsync(now => HasChanged(now, job), limit.Token);
            }
            catch (OperationCanceledException) when (!ct.IsCancellationRequested)
            {
                // It is time to check the quorum.
            }
        }

        throw CallErrors.Unavailable("this node has lost its quorum");
    }

    private async Task<bool> TryWriteAsync(ClusterSnapshot read, Job job, Transaction write, CancellationToken ct)
    {
        var hasEnded = job.State != JobState.Running;
        write.IfUnchanged(ApiTables.Jobs, $"{job.Id}", read)
            .Put(ApiTables.Jobs, $"{job.Id}", hasEnded ? JobPolicy.WithoutArguments(job) : vault.Seal(job));
        var isWritten = await writer.CommitAndWaitAsync(write, ct) is not null;
        if (isWritten && hasEnded)
        {
            var severity = job.State == JobState.Failed ? Severity.Warning : Severity.Info;
            events.Record(
                EventFactory.About("Job", $"{job.Id}", "JobEnded", severity, $"{job.Title()}: {job.Summary()}"));
        }

        return isWritten;
    }
}
