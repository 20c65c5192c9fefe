using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>The jobs that say how a guest's restores have gone. They are kept while the guest exists. Pure.</summary>
/// <param name="Test">Its last test of a restore.</param>
/// <param name="Proof">The last one that has succeeded.</param>
/// <param name="Refresh">The last job that has followed another cluster's backups.</param>
public sealed record GuestJobs(Job? Test, Job? Proof, Job? Refresh)
{
    public IEnumerable<Job> All => new[] { Test, Proof, Refresh }.OfType<Job>();

    /// <summary>Returns them by guest, the oldest first.</summary>
    public static ILookup<string?, Job> ByGuest(IEnumerable<Job> jobs) =>
        jobs.ToLookup(job => job.Spec.TestRestore?.Guest ?? job.Spec.FollowGuest?.Guest);

    /// <summary>A test from before the guest was declared is of an earlier guest with that name.</summary>
    public static GuestJobs Of(V1.Object guest, ILookup<string?, Job> jobs)
    {
        var tests = jobs[guest.Name()]
            .Where(job => job.Spec.TestRestore is not null && job.Started >= guest.Metadata.Created).ToList();
        var refreshes = jobs[guest.Name()]
            .Where(job => job.Spec.FollowGuest is not null && GuestCopies.FollowedBy(guest) is not null);
        return new(
            tests.LastOrDefault(), tests.FindLast(job => job.State == JobState.Succeeded), refreshes.LastOrDefault());
    }
}
