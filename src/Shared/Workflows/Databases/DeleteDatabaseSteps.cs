using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Stops a database, has its keys removed, and deletes its objects.</summary>
/// <remarks>
/// Patroni needs the gateway for its stop, and the gateway deletes the keys. The constraints stay until then, or the
/// cluster would try to promote the member that stops last.
/// </remarks>
internal sealed class DeleteDatabaseSteps(Job job, JobCalls calls) : JobSteps
{
    private string Name => job.Spec.DeleteDatabase.Database;

    protected override async Task<JobStep> TakeAsync()
    {
        var parts = PostgresObjects.Find(Name, await calls.ListAsync());
        // Clients may have pinned the certificate, and it is needed again with the data.
        parts.RemoveAll(one => one.Secret is not null && one.Name() == PostgresObjects.TlsOf(Name));
        var created = parts.Find(one => one.Resource?.Agent == Databases.GatewayAgent)?.Metadata.Created;
        return job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(parts, created),
            _ when created is not null && !created.Equals(job.Checkpoint.Created) => Spare(job, Name),
            JobPhase.Declaring => await DisableAsync(Disabling(parts)),
            JobPhase.Stopping => await AwaitStopAsync(Served(parts)) ?? new JobStep.Enter(JobPhase.Cleaning),
            JobPhase.Cleaning => await ForgetAsync(),
            JobPhase.Deleting => await DeleteAsync(parts),
            JobPhase.Settling => await AwaitStopAsync(job.Checkpoint.Resources) ?? new JobStep.Finish(),
            _ => Unknown,
        };
    }

    private static bool IsServed(V1.Object part) => part.Resource is { Agent: not Databases.GatewayAgent };

    private static List<string> Served(List<V1.Object> parts) => parts.FindAll(IsServed).ConvertAll(one => one.Name());

    private static List<V1.Object> Disabling(List<V1.Object> parts)
    {
        var served = parts.FindAll(IsServed).ConvertAll(one => one.Clone());
        foreach (var resource in served)
        {
            resource.Resource.TargetRole = TargetRole.Stopped;
            Holds.TakeOver(resource, "targetRole");
        }

        return served;
    }

    private async Task<JobStep> CheckAsync(List<V1.Object> parts, Timestamp? created)
    {
        if (parts.TrueForAll(one => one.Secret is not null))
        {
            throw DatabaseMembers.NotFound(Name);
        }

        // Nothing stops if another object still refers to one of these.
        await calls.DeleteAsync(parts, isDryRun: true);
        var stopped = Goal.Of(ResourceTarget.Stopped, Served(parts));
        var preview = new GetPlanRequest { Objects = { Disabling(parts) }, Force = true, Goal = stopped };
        if (preview.Objects.Count > 0 && RefusalIn($"Stopping {Name}", await calls.PlanAsync(preview)) is { } refusal)
        {
            return refusal;
        }

        job.Checkpoint.Created = created;
        job.Checkpoint.Resources.Add(parts.Where(one => one.Resource is not null).Select(one => one.Name()));
        job.Situation = $"{Name} may be stopped; 'mkctl postgres delete {Name}' completes its deletion.";
        return new JobStep.Enter(JobPhase.Declaring);
    }

    /// <summary>Forced, because it demotes the gateway too. Nothing outside the database refers to these.</summary>
    private async Task<JobStep> DisableAsync(List<V1.Object> disabled)
    {
        if (disabled.Count > 0)
        {
            var request = new ApplyRequest { Objects = { disabled }, Force = true };
            job.Checkpoint.Revision = (await calls.ApplyAsync(request)).Revision;
        }

        return new JobStep.Enter(JobPhase.Stopping);
    }

    private async Task<JobStep?> AwaitStopAsync(IList<string> resources)
    {
        var goal = new WaitRequest(Goal.Of(ResourceTarget.Stopped, resources)) { Revision = job.Checkpoint.Revision };
        return resources.Count == 0 ? null : StepAfter($"Stopping {Name}", await calls.WaitAsync(goal));
    }

    private async Task<JobStep> ForgetAsync()
    {
        var node = (await calls.StatusAsync()).Of([Name]).SelectMany(one => one.Instances)
            .FirstOrDefault(one => one.State is RunState.Started or RunState.Demoting or RunState.Promoting)?.Node;
        var answer = node is null
            ? new() { Reason = "its gateway runs nowhere" }
            : await calls.InstructAsync(new() { Node = node, Resource = Name, Command = "admin-forget" });
        if (!answer.Succeeded)
        {
            job.Notes.Add(new JobNote
            {
                Message = $"Its keys remain, because {answer.Reason}. A new database of this name drops them.",
            });
        }

        return new JobStep.Enter(JobPhase.Deleting);
    }

    private async Task<JobStep> DeleteAsync(List<V1.Object> parts)
    {
        job.Deleted = parts.Count > 0 ? await calls.DeleteAsync(parts) : new();
        job.Checkpoint.Revision = job.Deleted.Revision;
        job.Situation = "";
        return new JobStep.Enter(JobPhase.Settling);
    }
}
