using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Decides which nodes must not be emptied now, because a resource needs a number of certain nodes, as an array needs
/// its legs (the attribute "needs:"). Their standby, leave or removal waits. Pure.
/// </summary>
internal static class NeededNodes
{
    /// <summary>Returns those nodes, each with the reason.</summary>
    public static Dictionary<string, string> Of(ClusterSnapshot snapshot)
    {
        var needed = new Dictionary<string, string>();
        if (IsShutdown(snapshot))
        {
            return needed;
        }

        foreach (var (resource, count, nodes) in Needs(snapshot))
        {
            // Who asked first goes first. A node that is empty has gone, whatever the driver has noticed so far.
            var present = nodes.Select(name => snapshot.Find(Object.SpecOneofCase.Node, name)).OfType<Object>()
                .Where(node => IsOnline(snapshot, node) && !HasGone(snapshot, node))
                .OrderBy(node => node.Metadata.Revision).ThenBy(node => node.Name(), StringComparer.Ordinal).ToList();
            var going = present.Where(node => IsAsked(snapshot, node)).Take(present.Count - count);
            var staying = present.Except(going).Select(node => node.Name()).Order(StringComparer.Ordinal).ToList();
            if (staying.Count == count)
            {
                foreach (var node in staying)
                {
                    needed.TryAdd(node, $"{resource} cannot spare it: it needs {string.Join(" and ", staying)}");
                }
            }
        }

        return needed;
    }

    /// <summary>While a resource moves, the report of the node that ran it last counts.</summary>
    public static IEnumerable<(string Resource, int Count, string[] Nodes)> Needs(ClusterSnapshot snapshot) =>
        from need in NodeAttributes.Needs(snapshot)
        where snapshot.Find(Object.SpecOneofCase.Resource, need.At.Resource) is { } declared
            && !snapshot.IsDisabled(declared)
        group need by need.At.Resource into reports
        orderby reports.Key
        let newest = reports.MaxBy(need =>
            (snapshot.Resources.GetValueOrDefault(need.At) is { State: RecordedState.Started }, need.Sequence))
        select (reports.Key, newest.Count, newest.Nodes);

    /// <summary>When all hosts shut down, the resource stops in order with them.</summary>
    private static bool IsShutdown(ClusterSnapshot snapshot) => snapshot.OfKind(Object.SpecOneofCase.Node)
        .Where(node => IsOnline(snapshot, node) && node.Node.EffectiveRole() != NodeRole.Witness)
        .All(node => node.Node.Leave || HasGone(snapshot, node));

    private static bool IsOnline(ClusterSnapshot snapshot, Object node) =>
        snapshot.Members.GetValueOrDefault(node.Name())?.State == MemberState.Online;

    private static bool IsAsked(ClusterSnapshot snapshot, Object node) =>
        node.Node.Standby || node.Node.Leave || snapshot.Removals.ContainsKey(node.Name());

    private static bool HasGone(ClusterSnapshot snapshot, Object node) =>
        IsAsked(snapshot, node) && !ActiveState.On(snapshot, node.Name()).Any();
}
