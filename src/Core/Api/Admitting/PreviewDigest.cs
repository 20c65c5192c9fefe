using System.Security.Cryptography;
using System.Text;
using Microkernel.Api.Impacts;
using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Admitting;

/// <summary>
/// Stands for what a change does: the actions that it adds to the plan, and the services that it leaves down. Times,
/// reasons and force are no part of it, so a preview and its confirmation agree until the outcome differs.
/// </summary>
internal static class PreviewDigest
{
    private const int DigestBytes = 16;

    public static string OfNothing { get; } = Of([]);

    /// <param name="plans">The planner.</param>
    /// <param name="before">The store without the change.</param>
    /// <param name="after">The store as the change is expected to leave it.</param>
    /// <param name="plan">The plan with the change; null where the planner fails.</param>
    /// <param name="earlierPlan">The plan without it.</param>
    public static string Of(
        PlanQuery plans, ClusterSnapshot before, ClusterSnapshot after, Plan? plan, Lazy<Plan?> earlierPlan)
    {
        var released = WhatIf.WithKeptClaimsReleased(before, after);
        var next = ReferenceEquals(released, after) ? OnceProbed(after, plan) : plans.TryPlanAllProbed(released);
        if (next is null)
        {
            return Of(["no plan"]);
        }

        var without = new Lazy<Plan?>(() => OnceProbed(before, earlierPlan.Value));
        var actions = ActionsOf(next).ToList();
        var added = actions.Count == 0 ? [] : actions.Except(ActionsOf(without.Value));
        var impacts = new ImpactFinder(new(before, released, next, without), new Findings(before)).Find();
        return Of(added.Concat(impacts.Select(impact => $"{impact.Effect} {impact.Resource}")));

        // The probes of any new resource would hold the plan up for a moment.
        Plan? OnceProbed(ClusterSnapshot snapshot, Plan? made) =>
            made?.Actions.Any(action => action.Kind == ActionKind.Probe) == true
                ? plans.TryPlanAllProbed(snapshot)
                : made;
    }

    private static IEnumerable<string> ActionsOf(Plan? plan) =>
        from action in plan?.Actions ?? []
        where action.Kind != ActionKind.Probe
        select $"{action.Kind} {action.Resource} {action.Node} {action.Peer}";

    private static string Of(IEnumerable<string> effects)
    {
        var text = string.Join('\n', effects.Distinct().Order(StringComparer.Ordinal));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, DigestBytes);
    }
}
