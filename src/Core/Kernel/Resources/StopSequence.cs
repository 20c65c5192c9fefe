using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>The sequence in which a node stops its resources when no leader plans it. Pure.</summary>
internal static class StopSequence
{
    /// <summary>
    /// Sorts instances so that each comes before all that it depends on, as it is declared now and as it was started.
    /// Where that leaves a choice, or goes in a circle, they keep the order in which they are given.
    /// </summary>
    public static IReadOnlyList<string> Sort(
        ClusterSnapshot snapshot, IReadOnlyList<(string Resource, ResourceRecord Record)> active)
    {
        var below = DependenciesOf(snapshot, active);
        var finished = new List<string>();
        var seen = new HashSet<string>();
        var path = new Stack<(string Name, IEnumerator<string> Next)>();
        foreach (var root in active.Reverse().Select(one => InstanceNames.ResourceOf(one.Resource)).Where(seen.Add))
        {
            path.Push((root, below(root).GetEnumerator()));
            while (path.TryPeek(out var top))
            {
                if (!top.Next.MoveNext())
                {
                    finished.Add(path.Pop().Name);
                }
                else if (seen.Add(top.Next.Current))
                {
                    path.Push((top.Next.Current, below(top.Next.Current).GetEnumerator()));
                }
            }
        }
        var instances = active.Select(one => one.Resource).ToLookup(InstanceNames.ResourceOf);
        return [.. Enumerable.Reverse(finished).SelectMany(resource => instances[resource])];
    }

    /// <summary>All resources that stop after some instances, also by way of others.</summary>
    public static IReadOnlySet<string> Below(
        ClusterSnapshot snapshot, IReadOnlyList<(string Resource, ResourceRecord Record)> active,
        IEnumerable<string> instances) => Reached(DependenciesOf(snapshot, active), instances);

    /// <summary>
    /// Gives for an instance all resources that take it down with them, also by way of others. As for a leader, only
    /// what is declared now counts.
    /// </summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="running">The instances that can stand in for others of their set.</param>
    public static Func<string, IReadOnlySet<string>> Requirements(ClusterSnapshot snapshot, IEnumerable<string> running)
    {
        var required = ResourceDependencies.Required(
            [.. snapshot.OfKind(V1.Object.SpecOneofCase.Group)],
            snapshot.Planned.Select(found => found.Order).OfType<V1.OrderSpec>(),
            running.Select(InstanceNames.ResourceOf).ToHashSet());
        return instance => Reached(resource => required[resource], [instance]);
    }

    private static HashSet<string> Reached(Func<string, IEnumerable<string>> below, IEnumerable<string> instances)
    {
        var found = new HashSet<string>();
        var next = new Stack<string>(instances.Select(InstanceNames.ResourceOf));
        while (next.TryPop(out var resource))
        {
            foreach (var dependency in below(resource).Where(found.Add))
            {
                next.Push(dependency);
            }
        }

        return found;
    }

    private static Func<string, IEnumerable<string>> DependenciesOf(
        ClusterSnapshot snapshot, IReadOnlyList<(string Resource, ResourceRecord Record)> active)
    {
        var started = active.SelectMany(one => one.Record.DependsOn.Select(snapshot.Renamed.NameOf)
                .Select(dependency => (InstanceNames.ResourceOf(one.Resource), dependency)))
            .ToLookup(pair => pair.Item1, pair => pair.dependency);
        // Of an order that was turned round since, the way that it was started counts.
        return resource => started[resource].Union(
            snapshot.DependenciesOf(resource).Where(declared => !started[declared].Contains(resource)));
    }
}
