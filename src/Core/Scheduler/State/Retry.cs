using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;

namespace Microkernel.Scheduling.State;

/// <summary>Another start or promotion of an instance on a node where that has failed.</summary>
internal readonly record struct Retry(string Instance, int Node, bool IsPromotion)
{
    /// <summary>A requested move makes no exception, because it stays pending when its attempt fails.</summary>
    public static IEnumerable<Retry> AllDue(ClusterState state) =>
        from one in state.Instances
        where (one.FailedToStartOn | one.FailedToPromoteOn).Any
        let starts = one.FailedToStartOn - one.Bans.Nodes - one.StartBans.Nodes - one.Pending(ActionKind.Start)
            - FailoverTargets(state, one)
        let promotions = one.FailedToPromoteOn - one.RoleBans.Nodes - one.Promoted
        from node in ((starts | promotions) & state.Usable).Each()
        select new Retry(one.Name, node, promotions.Has(node));

    public void Withhold(ClusterState state)
    {
        var name = Instance;
        var one = state.Instances.First(instance => instance.Name == name);
        var reason = new Reason(ReasonKind.RetryWouldInterrupt);
        if (IsPromotion)
        {
            one.RoleBans = one.RoleBans.With(Node, reason);
        }
        else
        {
            one.StartBans = one.StartBans.With(Node, reason);
        }
    }

    /// <summary>What has run, and now cannot where it is, gets one try on each node whose failure is older.</summary>
    private static NodeSet FailoverTargets(ClusterState state, Instance one)
    {
        var older = state.Where(node => one.FailedToStartOn.Has(node.Index)
            && one.On(node.Index).SinceFailedStart == SinceFailedStart.RanElsewhere);
        return !one.HealthyOn.Any && ((one.FailedToStartOn | one.Bans.Nodes) - older).Any ? older : NodeSet.None;
    }
}
