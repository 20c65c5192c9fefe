using Microkernel.Kernel.State;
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

    /// <summary>All resources that some instances depend on, also by way of others.</summary>
    public static IReadOnlySet<string> Below(
        ClusterSnapshot snapshot, IReadOnlyList<(string Resource, ResourceRecord Record)> active,
        IEnumerable<string> instances)
    {
        var below = DependenciesOf(snapshot, active);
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
