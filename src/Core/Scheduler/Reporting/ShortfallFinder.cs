using Microkernel.Scheduling.Placing;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Reporting;

/// <summary>Reduces the reasons why a wanted resource has no node to one <see cref="Shortfall"/>.</summary>
internal sealed class ShortfallFinder(TargetPlacement target)
{
    private readonly Dictionary<Subject, Shortfall> _found = [];

    public Shortfall Of(Resource resource, bool isRole)
    {
        var subject = new Subject(resource.Instances[0], isRole);
        var chain = new HashSet<Subject>();
        while (!_found.ContainsKey(subject) && chain.Add(subject) && MissingLeaderOf(subject) is { } leader)
        {
            subject = leader;
        }

        var shortfall = _found.GetValueOrDefault(subject) ?? Classify(subject);
        foreach (var follower in chain)
        {
            _found[follower] = shortfall;
        }

        return shortfall;
    }

    private Subject? MissingLeaderOf(Subject subject) =>
        target.Bans.Among(subject.Instance, subject.IsRole, NodeSet.All) is { IsOfLeader: true } reason
            ? NamedBy(reason)
            : null;

    private Subject? NamedBy(Reason reason) =>
        target.State.Input.Configuration.ByName.GetValueOrDefault(reason.Resource) is { } declared
        && target.State[declared] is { Instances: [var first, ..] } resource
            ? new Subject(first, reason.InRole && resource.PromotedMax > 0)
            : null;

    private Shortfall Classify(Subject subject)
    {
        var bans = target.State.Nodes.Select(node => (Node: node, Reason: FirstReason(subject, node)))
            .ToLookup(ban => CauseOf(ban.Reason, ban.Node));
        var cause = bans.Select(same => same.Key).DefaultIfEmpty().Max();
        return new Shortfall(subject.Instance.Resource.Name, cause)
        {
            Nodes = [.. bans[cause].Select(ban => ban.Node.Name)],
            Constraints = [.. bans[ShortfallCause.Constrained].Select(ban => ban.Reason.Constraint).Distinct()],
        };
    }

    /// <summary>Follows what a resource must be with, until one of them has a reason of its own.</summary>
    private Reason FirstReason(Subject subject, Node node)
    {
        var reason = OwnReason(subject, node) ?? node.Because(ReasonKind.OthersComeFirst);
        var visited = new HashSet<Subject>();
        while (reason.Kind is ReasonKind.LeaderElsewhere or ReasonKind.FirstNotThere
            && NamedBy(reason) is { } leader && visited.Add(leader))
        {
            reason = OwnReason(leader, node) ?? reason;
        }

        return reason;
    }

    /// <summary>It does not matter what else is wrong with a node that its locations rule out.</summary>
    private Reason? OwnReason(Subject subject, Node node)
    {
        var (instance, isRole) = subject;
        var runsThere = target.NodesOf(instance, false).Has(node.Index);
        return target.Model.CandidatesOf(instance, isRole).LocationBans.At(node)
            ?? target.Model.CandidatesOf(instance, false).LocationBans.At(node)
            ?? target.Bans.At(instance, isRole && runsThere, node);
    }

    private static ShortfallCause CauseOf(Reason reason, Node node) => reason.Kind switch
    {
        ReasonKind.Locked or ReasonKind.Reserved or ReasonKind.Unmanaged or ReasonKind.ClusterInMaintenance =>
            ShortfallCause.Reserved,
        ReasonKind.NodeIsWitness or ReasonKind.TooMany or ReasonKind.ColocatedIsBanned => ShortfallCause.Constrained,
        _ when DemandFinder.IsDeclared(reason) => ShortfallCause.Constrained,
        _ when node.Seen is { Standby: true } or { Leaving: true } or { FenceRequested: true } =>
            ShortfallCause.Drained,
        ReasonKind.NodeJoining or ReasonKind.Forming => ShortfallCause.NotKnown,
        ReasonKind.MayRunOnLost or ReasonKind.MayRunOnUnmet => ShortfallCause.NodeLost,
        ReasonKind.NoRoom or ReasonKind.NoCapacity or ReasonKind.OthersComeFirst => ShortfallCause.NoRoom,
        ReasonKind.NoPromotionScore or ReasonKind.PromotionBelowZero => ShortfallCause.ReplicaNotReady,
        ReasonKind.Unhealthy => ShortfallCause.NodeUnavailable,
        _ => node.Obstacle is null ? ShortfallCause.FailedThere : ShortfallCause.NodeUnavailable,
    };

    private readonly record struct Subject(Instance Instance, bool IsRole);
}
