using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Scheduling.Configuration;

/// <summary>
/// What operators declared, as the scheduler sees it. Build it once for each change of the configuration and keep it:
/// plans share what was prepared.
/// </summary>
public sealed class ClusterConfiguration
{
    private ClusterConfiguration(IEnumerable<V1.Object> objects)
    {
        var bySpec = objects.OrderBy(o => o.Name(), StringComparer.Ordinal).ToLookup(o => o.SpecCase);
        Spec = bySpec[SpecOneofCase.Cluster].FirstOrDefault()?.Cluster ?? new ClusterSpec();
        Cluster = EffectiveCluster.Of(Spec);
        var ungrouped = bySpec[SpecOneofCase.Resource].ToDictionary(o => o.Name(), StringComparer.Ordinal);
        var topLevels = new List<TopLevelResource>();
        foreach (var group in bySpec[SpecOneofCase.Group])
        {
            var members = new List<V1.Object>();
            foreach (var name in group.Group.Members)
            {
                if (ungrouped.Remove(name, out var member))
                {
                    members.Add(member);
                }
            }

            if (members.Count > 0)
            {
                topLevels.Add(new TopLevelResource(group, [.. members], Cluster));
            }
        }

        topLevels.AddRange(ungrouped.Values.Select(o => new TopLevelResource(null, [o], Cluster)));
        topLevels.Sort((a, b) => string.CompareOrdinal(a.Name, b.Name));
        TopLevels = topLevels.ToDictionary(w => w.Name, StringComparer.Ordinal);
        ByName = topLevels.SelectMany(w => w.Members).ToDictionary(r => r.Name, StringComparer.Ordinal);
        new ConstraintExpander(MembersOf).Read(topLevels, bySpec);

        // Orderings may contradict colocations. The second sort lets the colocations win.
        var sorted = LeadersFirst(topLevels.SelectMany(w => w.Members),
            r => r.Orderings.Length == 0 ? LeadersOf(r) : r.Orderings.SelectMany(o => o.Firsts).Concat(LeadersOf(r)));
        Resources = LeadersFirst(sorted, LeadersOf);
        for (var i = 0; i < Resources.Count; i++)
        {
            Resources[i].Index = i;
        }
    }

    internal ClusterSpec Spec { get; }

    internal EffectiveCluster Cluster { get; }

    /// <summary>Gets all resources by name, but each after those that it follows.</summary>
    internal IReadOnlyList<DeclaredResource> Resources { get; }

    internal Dictionary<string, DeclaredResource> ByName { get; }

    private Dictionary<string, TopLevelResource> TopLevels { get; }

    /// <summary>Reads the objects of a cluster; kinds that scheduling does not look at are passed over.</summary>
    /// <param name="objects">The declared objects, in any order, valid as a whole.</param>
    public static ClusterConfiguration FromObjects(IEnumerable<V1.Object> objects) => new(objects);

    /// <summary>Returns the resource of a name, or the members of the group; none where there is neither.</summary>
    internal IReadOnlyList<DeclaredResource> MembersOf(string name) =>
        TopLevels.TryGetValue(name, out var topLevel) ? topLevel.Members : ByName.TryGetValue(name, out var one) ? [one]
            : [];

    private static IEnumerable<DeclaredResource> LeadersOf(DeclaredResource resource) =>
        resource.Colocations.Length == 0 ? [] : resource.Colocations.Select(c => c.Leader);

    private static List<DeclaredResource> LeadersFirst(
        IEnumerable<DeclaredResource> resources, Func<DeclaredResource, IEnumerable<DeclaredResource>> leadersOf)
    {
        var sorted = new List<DeclaredResource>();
        var visited = new HashSet<DeclaredResource>();
        var path = new Stack<(DeclaredResource Resource, IEnumerator<DeclaredResource> Leaders)>();
        foreach (var resource in resources.Where(visited.Add))
        {
            path.Push((resource, leadersOf(resource).GetEnumerator()));
            while (path.TryPeek(out var top))
            {
                if (!top.Leaders.MoveNext())
                {
                    sorted.Add(path.Pop().Resource);
                }
                else if (visited.Add(top.Leaders.Current))
                {
                    path.Push((top.Leaders.Current, leadersOf(top.Leaders.Current).GetEnumerator()));
                }
            }
        }

        return sorted;
    }
}
