using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Scheduling.Configuration;

/// <summary>A top-level resource: a group, or a resource that is in none, with its clone settings.</summary>
internal sealed class TopLevelResource
{
    public TopLevelResource(V1.Object? group, ReadOnlySpan<V1.Object> members, EffectiveCluster cluster)
    {
        Name = (group ?? members[0]).Name();
        Clone = group is null ? members[0].Resource.Clone_ : group.Group.Clone_;
        Members = new DeclaredResource[members.Length];
        for (var i = 0; i < members.Length; i++)
        {
            Members[i] = new DeclaredResource(members[i], group, this, cluster);
        }
    }

    public string Name { get; }

    /// <summary>Gets the resources, in the group's order.</summary>
    public DeclaredResource[] Members { get; }

    /// <summary>Gets its clone settings; null if it is no clone.</summary>
    public CloneSpec? Clone { get; }
}
