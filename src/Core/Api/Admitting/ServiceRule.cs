using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>Declarations that would do more to a service than they say. Pure.</summary>
internal static class ServiceRule
{
    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after) =>
        [.. AgainstSecondName(before, after), .. AgainstSecondAgent(before, after), .. AgainstDeletion(before, after)];

    /// <summary>Two resources for one service both find it running, and each may then be moved.</summary>
    private static IEnumerable<Objection> AgainstSecondName(ClusterSnapshot before, ClusterSnapshot after)
    {
        var known = before with { AgentTraits = after.AgentTraits };
        return
            from one in Aliases.Candidates(after)
            let earlier = Aliases.Of(known, EarlierName(one)).ToHashSet()
            from other in Aliases.Of(after, one)
            where !earlier.Contains(EarlierName(other))
            let service = ServiceIdentity.Of(after.DeclarationOf(one)!.Resource, after.Agents)
            let names = string.Join(" and ", new[] { one, other }.Order())
            select new Objection(
                $"{names} are the same service, {service}, which could then run on two nodes. "
                + "Keep one of them ('mkctl rename' changes a name), or clone it");

        string EarlierName(string name) => before.Renamed.NameOf(after.Renamed.InstanceNameOf(name));
    }

    private static IEnumerable<Objection> AgainstSecondAgent(ClusterSnapshot before, ClusterSnapshot after) =>
        from pair in UnderTwoAgents(after).Except(UnderTwoAgents(before with { AgentTraits = after.AgentTraits }))
        select new Objection(
            $"{after.Renamed.NameOf(pair.Agent)} and {after.Renamed.NameOf(pair.Unit)} both run {pair.Service} with the "
            + "same configuration, so it could run on two nodes. Keep one of them");

    private static IEnumerable<(string Agent, string Unit, string Service)> UnderTwoAgents(ClusterSnapshot snapshot) =>
        from agent in snapshot.OfKind(Kind.Resource)
        from service in ServiceIdentity.PackagedAs(agent.Resource, snapshot.Agents)
        join unit in snapshot.OfKind(Kind.Resource) on service equals ExclusiveUses.ServiceOf(unit.Resource.Agent)
        select (agent.InstanceName(), unit.InstanceName(), service);

    private static IEnumerable<Objection> AgainstDeletion(ClusterSnapshot before, ClusterSnapshot after) =>
        from deleted in after.Deleted
        where deleted.Resource is not null && before.Find(Kind.Resource, deleted.Name()) is { } old
            && !before.IsManaged(old)
        from copy in ActiveState.Anywhere(before)
        where InstanceNames.ResourceOf(copy.Key.Resource) == deleted.Name()
            && copy.Value.State == RecordedState.Started && after.IsManagedOn(copy.Key.Resource, copy.Key.Node)
        select new Objection(
            $"{deleted.Name()} is not managed, but deleting it would stop it on {copy.Key.Node}. To leave it running, "
            + "first run 'mkctl set cluster stopOrphans=false'. To stop it, manage it first");
}
