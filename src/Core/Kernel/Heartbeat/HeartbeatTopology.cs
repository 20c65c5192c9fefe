using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Heartbeat;

/// <summary>
/// Decides which nodes exchange heartbeats. Pure. Up to seven nodes all do. Beyond that the leader does with all, as it
/// judges them; voters do with each other, so that the next leader knows of the last one's end; and each node does with
/// two observers, which the leader asks before it believes a silence.
/// </summary>
internal static class HeartbeatTopology
{
    /// <summary>
    /// 2^32 divided by the golden ratio. Sorted by their products with it, numbers that are close end up far apart: a
    /// node's observers are not the hosts that joined next to it, and that tend to share its rack.
    /// </summary>
    private const uint Scatter = 0x9E3779B9;

    /// <summary>The peers of a node, each of which has that node as a peer too; null where all nodes are.</summary>
    public static IReadOnlySet<string>? PeersOf(ClusterSnapshot snapshot, string node, Func<string, bool> votes)
    {
        if (!ClusterSize.HasPartialMesh(snapshot))
        {
            return null;
        }

        var leader = snapshot.Leader?.Node;
        var isVoter = votes(node);
        return snapshot.OfKind(Object.SpecOneofCase.Node).Select(other => other.Name())
            .Where(other => other != node && (node == leader || other == leader || isVoter && votes(other)))
            .Concat(ObserversOf(snapshot, node)).ToHashSet();
    }

    /// <summary>A node's neighbours in a circle of all nodes that are not offline; none where it is offline.</summary>
    public static IEnumerable<string> ObserversOf(ClusterSnapshot snapshot, string node)
    {
        var circle = snapshot.OfKind(Object.SpecOneofCase.Node)
            .Where(other => snapshot.Members.GetValueOrDefault(other.Name())?.State != MemberState.Offline)
            .OrderBy(other => unchecked(other.Node.Id * Scatter)).Select(other => other.Name()).ToList();
        var place = circle.IndexOf(node);
        return place < 0
            ? []
            : new[] { place + 1, place + circle.Count - 1 }.Select(next => circle[next % circle.Count]).Except([node]);
    }
}
