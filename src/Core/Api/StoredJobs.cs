using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Api;

/// <summary>The jobs in a snapshot, and the node that runs them. Pure.</summary>
internal static class StoredJobs
{
    /// <summary>Oldest first. A backup must never repeat a step, so a job of another history is cancelled.</summary>
    public static List<Job> Of(ClusterSnapshot snapshot)
    {
        var jobs = snapshot.RowsOf(ApiTables.Jobs).WithRevisions.Values
            .Select(row => new Job(row.Record) { Revision = row.Revision }).OrderBy(job => job.Id).ToList();
        foreach (var job in jobs.Where(job => job.State == JobState.Running && job.History != snapshot.History.Id))
        {
            job.State = JobState.Cancelled;
            job.Failure = new JobFailure { Message = "The cluster's state was restored or recovered." };
            job.Situation = "How far the job had come by then is not known.";
        }

        return jobs;
    }

    /// <summary>Those among some jobs that the list of guests reports.</summary>
    public static IEnumerable<Job> OfGuests(ClusterSnapshot snapshot, IEnumerable<Job> jobs)
    {
        var byGuest = GuestJobs.ByGuest(jobs);
        return snapshot.OfKind(V1.Object.SpecOneofCase.Resource).Where(one => byGuest.Contains(one.Name()))
            .SelectMany(guest => GuestJobs.Of(guest, byGuest).All);
    }

    public static bool AnyRuns(ClusterSnapshot snapshot) => snapshot.RowsOf(ApiTables.Jobs).Values
        .Any(job => job.State == JobState.Running && job.History == snapshot.History.Id);

    /// <summary>The running patch whose turn it is on a node.</summary>
    public static Job? PatchOf(ClusterSnapshot snapshot, string node) =>
        Of(snapshot).Find(job => job is { State: JobState.Running, Spec.Patch: not null } && job.Node == node);

    /// <summary>The leader, even if a job has taken it out of service; otherwise the first node that can.</summary>
    public static string? Runner(ClusterSnapshot snapshot)
    {
        var leader = snapshot.Leader?.Node ?? "";
        var hasSidecar = snapshot.Reports.GetValueOrDefault(leader)?.Drivers.Any(driver =>
            driver.State == (int)V1.DriverState.Active && driver.Capabilities.Contains((int)Capability.Jobs));
        return hasSidecar == true ? leader : OnlineNodes.With(snapshot, Capability.Jobs).FirstOrDefault();
    }

    /// <summary>The running jobs, and an unfinished patch for as long as its host stays out of service.</summary>
    public static IEnumerable<PendingRequest> Pending(ClusterSnapshot snapshot) =>
        from job in Of(snapshot)
        let runs = job.State == JobState.Running
        where runs || HasLeftItsHostOut(snapshot, job)
        select new PendingRequest
        {
            Kind = PendingKind.Job,
            About = new ObjectReference { Kind = "Job", Name = $"{job.Id}" },
            Message = $"{job.Title()}: {job.Summary()}",
            Obstacle = runs && Runner(snapshot) is null ? "no node runs microkernel-jobs" : "",
            Undo = runs ? $"mkctl job cancel {job.Id}" : "",
            Since = job.Started,
        };

    /// <summary>Whether a node's standby is what a patch that has ended used in place of a leave.</summary>
    public static bool HasLeftInStandby(ClusterSnapshot snapshot, V1.Object node) => node.Node.Standby
        && Of(snapshot).FindLast(job => job.Node == node.Metadata.Name) is { State: not JobState.Running } patch
        && patch.Checkpoint is { Standby: true, KeepsVote: true } && node.Metadata.Revision < patch.Revision;

    private static bool HasLeftItsHostOut(ClusterSnapshot snapshot, Job job) =>
        job.State is JobState.Failed or JobState.Cancelled && job.History == snapshot.History.Id
        && snapshot.Find(V1.Object.SpecOneofCase.Node, job.Node) is { } node
        && (node.Node.Leave || HasLeftInStandby(snapshot, node)) && node.Metadata.Revision < job.Revision;
}
