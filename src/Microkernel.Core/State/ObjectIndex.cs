using System.Collections.Concurrent;
using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.State;

/// <summary>What is asked of the declared objects again and again, worked out once as long as none changes.</summary>
internal sealed class ObjectIndex
{
    private readonly ConcurrentDictionary<string, string> _digests = new();

    public ObjectIndex(IEnumerable<Object> objects)
    {
        ByKind = objects.ToLookup(found => found.SpecCase);
        Cluster = EffectiveCluster.Of(ByKind[Object.SpecOneofCase.Cluster]
            .FirstOrDefault(found => found.Metadata.Name == Defaults.ClusterName)?.Cluster);
        foreach (var group in ByKind[Object.SpecOneofCase.Group])
            foreach (var member in group.Group.Members)
                GroupsOfMembers.TryAdd(member, group.Group);
    }

    /// <summary>Objects by kind, sorted by name.</summary>
    public ILookup<Object.SpecOneofCase, Object> ByKind { get; }

    /// <summary>The group of each resource that is in one.</summary>
    public Dictionary<string, GroupSpec> GroupsOfMembers { get; } = [];

    /// <summary>What holds for the cluster as a whole, defaults filled in.</summary>
    public EffectiveCluster Cluster { get; }

    /// <summary>Digest of a declared resource's definition.</summary>
    public string DigestOf(Object resource) =>
        _digests.GetOrAdd(resource.Metadata.Name, static (_, found) => DefinitionDigest.Of(found.Resource), resource);
}
