using Microkernel.Kernel.State;
using Microkernel.Model;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Planning;

/// <summary>Which resources follow which, by groups, orders and colocations. Pure.</summary>
internal sealed class ResourceLinks
{
    public ResourceLinks(ClusterSnapshot snapshot)
    {
        var ordered =
            from resource in snapshot.OfKind(Kind.Resource)
            from first in snapshot.DependenciesOf(resource.Name())
            select (Follower: resource.Name(), Leader: first);
        var colocated =
            from colocation in snapshot.OfKind(Kind.Colocation)
            from pair in ConstraintPairs.Of(colocation.Colocation)
            from follower in MembersOf(pair.Resource)
            from leader in MembersOf(pair.With)
            select (Follower: follower, Leader: leader);
        var links = ordered.Concat(colocated).ToList();
        Followers = links.ToLookup(link => link.Leader, link => link.Follower);
        Leaders = links.ToLookup(link => link.Follower, link => link.Leader);

        IEnumerable<string> MembersOf(string name) => snapshot.Find(Kind.Group, name)?.Group.Members ?? [name];
    }

    public ILookup<string, string> Followers { get; }

    public ILookup<string, string> Leaders { get; }
}
