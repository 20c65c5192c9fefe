using Microkernel.Api.Problems;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The problems of a planner that fails, and of claims that no plan acts on.</summary>
internal static class PlanProblems
{
    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, string cluster)
    {
        var leader = snapshot.Reports.GetValueOrDefault(snapshot.Leader?.Node ?? "") ?? new NodeReport();
        if (leader.PlannerFailure.Length > 0)
        {
            yield return Wording.Planner(cluster, leader.PlannerFailure);
        }
        foreach (var (resource, refusal) in leader.RefusedActions)
        {
            yield return Wording.ActionRefused(resource, refusal);
        }
        foreach (var resource in Aliases.Candidates(snapshot))
        {
            if (Aliases.Of(snapshot, resource).FirstOrDefault(one => string.CompareOrdinal(one, resource) < 0)
                is { } other)
            {
                yield return Wording.SameService(resource, other);
            }
        }

        foreach (var forgotten in snapshot.Resources.Notable.Where(pair => Claims.IsForgotten(snapshot, pair.Key))
            .GroupBy(pair => pair.Key.Node, pair => pair.Key.Resource))
        {
            yield return Wording.Undeclared(forgotten.Key, forgotten.Order(StringComparer.Ordinal));
        }

        foreach (var node in snapshot.Reservations.Keys.Select(at => at.Node).Distinct())
        {
            foreach (var instance in Reservations.On(snapshot, node).Keys
                .Where(one => !Claims.IsHeld(snapshot, new(node, one))))
            {
                yield return Wording.ClaimKept(InstanceNames.ResourceOf(instance), instance, node, isRole: false);
            }
        }

        foreach (var (at, record) in snapshot.Resources.Notable.Where(pair => pair.Value.Kept != KeptClaim.Unspecified
            && snapshot.HasOwnMaintenance(pair.Key.Node) && Claims.IsHeld(snapshot, pair.Key)))
        {
            yield return Wording.ClaimKept(
                InstanceNames.ResourceOf(at.Resource), at.Resource, at.Node, record.State == RecordedState.Started);
        }
    }
}
