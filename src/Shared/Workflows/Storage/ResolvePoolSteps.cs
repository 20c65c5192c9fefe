using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Has each volume that waits for a lost disk or host continue on the other copy.</summary>
internal sealed class ResolvePoolSteps(Job job, JobCalls calls) : JobSteps
{
    private ResolvePoolJob Resolve => job.Spec.ResolvePool;

    protected override async Task<JobStep> TakeAsync()
    {
        var waiting = PoolResolution.WaitingIn(await calls.StorageAsync(), Resolve);
        return job.Phase switch
        {
            JobPhase.Checking => Check(waiting),
            JobPhase.Writing => await ResolveAsync([.. waiting.Intersect(Resolve.Volumes)]),
            _ => Unknown,
        };
    }

    private JobStep Check(List<string> waiting)
    {
        if (Resolve.Volumes.Count > 0 && waiting.Except(Resolve.Volumes).FirstOrDefault() is { } unconfirmed)
        {
            return new JobStep.Fail(
                $"{unconfirmed} waits too by now; nothing was changed.", JobFailureKind.Conflict, "Repeat this.");
        }

        Resolve.Volumes.Clear();
        Resolve.Volumes.Add(waiting);
        job.Situation = "See 'mkctl volume list'.";
        return new JobStep.Enter(JobPhase.Writing);
    }

    /// <summary>The driver checks each one again, and refuses while the other host could have written to it.</summary>
    private async Task<JobStep> ResolveAsync(List<string> volumes)
    {
        var refusals = new List<string>();
        foreach (var volume in volumes)
        {
            var request = new InstructResourceRequest { Node = Resolve.Keep, Resource = volume, Command = "resolve" };
            request.Arguments["keep"] = Resolve.Keep;
            job.Resolved = await calls.InstructAsync(request);
            if (!job.Resolved.Succeeded)
            {
                refusals.Add(job.Resolved.Reason);
            }
        }

        return refusals.Count == 0
            ? new JobStep.Finish()
            : new JobStep.Fail($"{refusals.Count} of {Resolve.Volumes.Count} volumes still wait.")
            {
                Details = refusals,
            };
    }
}
