using Microkernel.Kernel.State;

namespace Microkernel.Api.Admitting;

/// <summary>A host stays out of service while a patch runs its command there. Pure.</summary>
internal static class PatchRule
{
    public static Objection? Check(ClusterSnapshot before, ClusterSnapshot after) => (
        from node in before.Members.Keys
        where EmptyNodeRule.IsDrained(before, node) && !EmptyNodeRule.IsDrained(after, node)
        let patch = StoredJobs.PatchOf(before, node)
        where patch is { Phase: V1.JobPhase.Patching }
        select new Objection($"job {patch.Id} is patching {node}, and brings it back afterwards. "
            + $"Wait for it with 'mkctl job watch {patch.Id}'")).FirstOrDefault();
}
