using System.Runtime.CompilerServices;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Claiming;

/// <summary>Finds the declared resources that are one service under several names, and may part. Pure.</summary>
internal static class Aliases
{
    private static readonly ConditionalWeakTable<object, Index> Indexes = [];

    /// <summary>The resources that share their service with another, also on purpose.</summary>
    public static IEnumerable<string> Candidates(ClusterSnapshot snapshot) => NamesIn(snapshot).Keys;

    /// <summary>The other names of a resource's service.</summary>
    public static IEnumerable<string> Of(ClusterSnapshot snapshot, string resource) =>
        NamesIn(snapshot).GetValueOrDefault(resource, [])
            .Where(other => other != resource && !IsPlacedOnPurpose(snapshot, resource, other));

    private static Dictionary<string, string[]> NamesIn(ClusterSnapshot snapshot)
    {
        if (!Indexes.TryGetValue(snapshot.Objects, out var index) || index.Traits != (object)snapshot.AgentTraits)
        {
            var shared =
                from resource in snapshot.OfKind(Kind.Resource)
                group resource.Name() by ServiceIdentity.Of(resource.Resource, snapshot.Agents) into service
                where service.Key is not null && service.Count() > 1
                let names = service.ToArray()
                from name in names
                select (name, names);
            index = new Index(snapshot.AgentTraits, shared.ToDictionary());
            Indexes.AddOrUpdate(snapshot.Objects, index);
        }

        return index.Names;
    }

    /// <summary>Whether they stay together, or no node is probed for both.</summary>
    private static bool IsPlacedOnPurpose(ClusterSnapshot snapshot, string one, string other) =>
        snapshot.OfKind(Kind.Group).Any(of => of.Group.Members.Contains(one) && of.Group.Members.Contains(other))
        || !snapshot.OfKind(Kind.Node).Select(node => node.Name()).Any(node =>
            Claims.IsLookedFor(snapshot, new(node, one)) && Claims.IsLookedFor(snapshot, new(node, other)));

    private sealed record Index(object Traits, Dictionary<string, string[]> Names);
}
