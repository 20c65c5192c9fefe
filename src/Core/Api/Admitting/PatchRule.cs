using Microkernel.Api.Impacts;
using Microkernel.V1;

namespace Microkernel.Api.Admitting;

/// <summary>A host stays out of service while the command of a patch runs there, which may outlive its job.</summary>
internal static class PatchRule
{
    public static async Task<List<Objection>> CheckAsync(Change change, IHostChecks hosts, CancellationToken ct)
    {
        var patches =
            from node in change.Before.Members.Keys
            where change.Before.IsDrained(node) && !change.After.IsDrained(node)
            from job in StoredJobs.Of(change.Before)
            where job.Node == node && job.Phase == JobPhase.Patching
            select job;
        var objections = new List<Objection>();
        foreach (var patch in patches)
        {
            if (patch.State == JobState.Running)
            {
                objections.Add(new($"job {patch.Id} is patching {patch.Node}, and brings it back afterwards. "
                    + $"Wait for it with 'mkctl job watch {patch.Id}'"));
            }
            else if (!change.IsForced && patch.Notes.LastOrDefault(note => note.CommandId.Length > 0) is { } command
                && await hosts.RunsCommandAsync(patch.Node, command.CommandId, ct))
            {
                objections.Add(new($"job {patch.Id} has ended, but its command still patches {patch.Node}. "
                    + "Wait for it, end it on that host"));
            }
        }

        return objections;
    }
}
