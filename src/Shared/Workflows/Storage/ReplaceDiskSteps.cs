using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Has a host take an empty disk for a pool, and then declares that disk.</summary>
internal sealed class ReplaceDiskSteps(Job job, JobCalls calls) : JobSteps
{
    private ReplaceDiskJob Replace => job.Spec.ReplaceDisk;

    protected override async Task<JobStep> TakeAsync()
    {
        var pool = (await calls.StorageAsync()).PoolNamed(Replace.Pool);
        return job.Phase switch
        {
            JobPhase.Checking => Check(pool),
            JobPhase.Writing => await ProvideAsync(pool),
            JobPhase.Declaring => await DeclareAsync(pool.Declared),
            _ => Unknown,
        };
    }

    private JobStep.Enter Check(Pool pool)
    {
        if (!pool.Nodes.Contains(Replace.Node))
        {
            throw Mistakes.Invalid("node", Replace.Node, string.Join(" or ", pool.Nodes));
        }

        if (!Replace.Disk.StartsWith('/'))
        {
            throw Mistakes.Invalid("disk", Replace.Disk, "the path of a disk");
        }

        job.Checkpoint.DiskLost = pool.RunsOn(Replace.Node) && pool.On(Replace.Node) is null;
        return new JobStep.Enter(JobPhase.Writing);
    }

    private async Task<JobStep> ProvideAsync(Pool pool)
    {
        var (node, runs) = (Replace.Node, pool.RunsOn(Replace.Node));
        var isProvided = job.Checkpoint.DiskLost && pool.On(node) is not null;
        var isOnline = pool.Status.Nodes.Any(one => one.Name == node && one.IsOnline());
        if (!isProvided && (runs || isOnline))
        {
            var request = new InstructResourceRequest { Node = node, Resource = pool.Name, Command = "admin-replace" };
            request.Arguments["disk"] = Replace.Disk;
            if (!runs)
            {
                // The pool's next start takes the disk, so it is only checked now.
                request.Command = "test";
                request.Arguments["action"] = "validate-all";
            }

            var answer = await calls.InstructAsync(request);
            if (!answer.Succeeded)
            {
                return new JobStep.Fail($"{node}: {answer.Reason}", Remedy: "Fix that and repeat.")
                {
                    MustLast = job.Checkpoint.DiskLost,
                };
            }

            // The host may boot before that start, and give a name such as /dev/sdb to another disk.
            if (!runs && answer.LastingDiskPath() is { } lasting)
            {
                Replace.Disk = lasting;
            }
        }

        if (!runs && pool.Declared.Resource.Parameters.GetValueOrDefault($"on.{node}.disk") == Replace.Disk)
        {
            return new JobStep.Fail(
                $"{node} could not tell the new disk from the lost one, which had the same path.",
                Remedy: Replace.Disk.StartsWith("/dev/disk/by-id/", StringComparison.Ordinal)
                    ? $"Repeat this when {node} is in service."
                    : $"Repeat this when {node} is in service, or give the disk's path in /dev/disk/by-id.");
        }

        job.Situation = $"Check that the parameter on.{node}.disk of {pool.Name} is {Replace.Disk}.";
        return new JobStep.Enter(JobPhase.Declaring);
    }

    private async Task<JobStep> DeclareAsync(V1.Object pool)
    {
        pool.Resource.Parameters[$"on.{Replace.Node}.disk"] = Replace.Disk;
        job.Applied = await calls.ApplyAsync(pool);
        return new JobStep.Finish();
    }
}
