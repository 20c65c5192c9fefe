using System.Runtime.CompilerServices;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>Which resources are probed on a node, as locations say (<see cref="ResourceDiscovery"/>).</summary>
internal static class Discovery
{
    /// <summary>By a node's records: each status asks for all nodes, and few have changed since the last.</summary>
    private static readonly ConditionalWeakTable<object, Finding> Found = [];

    /// <summary>Whether a node is declared, and is no witness.</summary>
    public static bool RunsResources(this ClusterSnapshot snapshot, string node) =>
        snapshot.Find(Object.SpecOneofCase.Node, node) is { Node.Role: not NodeRole.Witness };

    /// <summary>Whether a core has reported, and so has caught up with the store since it started.</summary>
    public static bool HasReportOf(this ClusterSnapshot snapshot, NodeIdentity core) =>
        snapshot.Reports.GetValueOrDefault(core.Node)?.Incarnation == core.Incarnation;

    /// <summary>Declared resources that the core that acts on a node now has yet to look at there.</summary>
    public static IEnumerable<string> Unprobed(ClusterSnapshot snapshot, string node) =>
        Unprobed(snapshot, node, snapshot.Members.GetValueOrDefault(node)?.Incarnation);

    /// <summary>The same of a certain core, which the leader may not have met yet.</summary>
    public static IEnumerable<string> Unprobed(ClusterSnapshot snapshot, string node, string? incarnation)
    {
        var records = snapshot.Resources.On(node);
        object basis = (snapshot.Objects, node, incarnation);
        if (!Found.TryGetValue(records, out var found) || !found.Basis.Equals(basis))
        {
            found = new(basis, [.. FindUnprobed(snapshot, node, incarnation)]);
            Found.AddOrUpdate(records, found);
        }

        return found.Unprobed;
    }

    private static IEnumerable<string> FindUnprobed(ClusterSnapshot snapshot, string node, string? incarnation)
    {
        if (snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Role == NodeRole.Witness)
        {
            return [];
        }

        var leftOut = snapshot.NotProbedOn(node);
        return snapshot.OfKind(Object.SpecOneofCase.Resource).Select(resource => resource.Name())
            .Where(name => !leftOut.Contains(name) && !(snapshot.UniqueClones.Contains(name)
                ? snapshot.Resources.On(node).Any(pair => pair.Value.Incarnation == incarnation
                    && InstanceNames.ResourceOf(pair.Key.Resource) == name)
                : snapshot.Resources.IncarnationOf(new ResourceOnNode(node, name)) == incarnation));
    }

    /// <summary>
    /// Returns those that are not probed there. What rules decide is among them: nobody need wait for it.
    /// </summary>
    public static IReadOnlySet<string> LeftOut(ILookup<Object.SpecOneofCase, Object> objects, string node)
    {
        var names = objects[Object.SpecOneofCase.Location].Select(o => o.Location)
            .Where(l => l.Discovery is ResourceDiscovery.Never or ResourceDiscovery.Exclusive)
            .GroupBy(l => l.Resource)
            .Where(locations => locations.Any(l => l.Rules.Count > 0)
                || locations.Any(l => l.Discovery == ResourceDiscovery.Never && l.Node == node)
                || (locations.Any(l => l.Discovery == ResourceDiscovery.Exclusive)
                    && !locations.Any(l => l.Discovery == ResourceDiscovery.Exclusive && l.Node == node)))
            .Select(locations => locations.Key).ToHashSet();
        if (names.Count > 0)
        {
            names.UnionWith(objects[Object.SpecOneofCase.Group]
                .Where(group => names.Contains(group.Name())).SelectMany(group => group.Group.Members).ToList());
        }

        return names;
    }

    private sealed record Finding(object Basis, string[] Unprobed);
}
