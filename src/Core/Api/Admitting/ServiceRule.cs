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
    public static Objection? Check(ClusterSnapshot before, ClusterSnapshot after) =>
        AgainstSecondName(before, after) ?? AgainstDeletion(before, after);

    /// <summary>Two resources for one unit or script both find it running, and each may then be moved.</summary>
    private static Objection? AgainstSecondName(ClusterSnapshot before, ClusterSnapshot after)
    {
        var users = after.OfKind(Kind.Resource).ToLookup(one => ExclusiveUses.ServiceOf(one.Resource.Agent));
        return (
            from service in users
            where service.Key is not null
            from added in service
            where before.Find(Kind.Resource, before.Renamed.NameOf(added.InstanceName()))?.Resource.Agent
                != added.Resource.Agent
            from other in service
            where other != added && other.Resource.Parameters.Equals(added.Resource.Parameters)
                && !IsPlacedOnPurpose(after, added.Name(), other.Name())
            select new Objection(
                $"{added.Name()} and {other.Name()} are the same service, {service.Key}, which could then run on two "
                + "nodes. Keep one of them ('mkctl rename' changes a name), or clone it")).FirstOrDefault();
    }

    /// <summary>Whether they stay together, or no node is probed for both.</summary>
    private static bool IsPlacedOnPurpose(ClusterSnapshot snapshot, string one, string other) =>
        snapshot.OfKind(Kind.Group).Any(of => of.Group.Members.Contains(one) && of.Group.Members.Contains(other))
        || !snapshot.Members.Keys.Any(node =>
            Claims.IsLookedFor(snapshot, new(node, one)) && Claims.IsLookedFor(snapshot, new(node, other)));

    private static Objection? AgainstDeletion(ClusterSnapshot before, ClusterSnapshot after) => (
        from deleted in after.Deleted
        where deleted.Resource is not null && before.Find(Kind.Resource, deleted.Name()) is { } old
            && !before.IsManaged(old)
        from copy in ActiveState.Anywhere(before)
        where InstanceNames.ResourceOf(copy.Key.Resource) == deleted.Name()
            && copy.Value.State == RecordedState.Started && after.IsManagedOn(copy.Key.Resource, copy.Key.Node)
        select new Objection(
            $"{deleted.Name()} is not managed, but deleting it would stop it on {copy.Key.Node}. To leave it running, "
            + "first run 'mkctl set cluster stopOrphans=false'. To stop it, manage it first")).FirstOrDefault();
}
