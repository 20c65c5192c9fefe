using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of a planner that fails, and of claims that keep a resource from running.</summary>
internal static class PlanProblems
{
    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, string cluster)
    {
        var leader = snapshot.Reports.GetValueOrDefault(snapshot.Leader?.Node ?? "") ?? new NodeReport();
        if (leader.PlannerFailure.Length > 0)
        {
            yield return ProblemKind.Planner.About("Cluster", cluster,
                $"The planner fails, so no resource is started, stopped or recovered: {leader.PlannerFailure}",
                "Undo the last change of the configuration; 'mkctl audit' lists it. Lost nodes are still fenced.");
        }
        foreach (var (resource, refusal) in leader.RefusedActions)
        {
            yield return ProblemKind.ActionRefused.About("Resource", resource, $"The action {refusal}.",
                $"Check where it runs, then: mkctl refresh {resource}");
        }
        foreach (var (at, record) in snapshot.Resources.Notable.Where(pair => pair.Value.Kept != KeptClaim.Unspecified
            && snapshot.HasOwnMaintenance(pair.Key.Node) && Claims.IsHeld(snapshot, pair.Key)))
        {
            yield return ProblemKind.ClaimKept.About("Resource", InstanceNames.ResourceOf(at.Resource),
                $"{at.Resource} is no longer {(record.State == RecordedState.Started ? "promoted" : "active")} on "
                + $"{at.Node}, which is in maintenance. No other node takes it over, as you may be restarting it.",
                $"Bring it back by hand, or let the cluster recover it: mkctl maintenance off {at.Node}");
        }
    }
}
