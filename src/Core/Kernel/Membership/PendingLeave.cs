using System.Collections.Immutable;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>A request to leave or rejoin that this node received while the store was unavailable.</summary>
internal sealed class PendingLeave(ClusterTracker tracker, NodeIdentity self)
{
    private bool? _leaves;

    /// <summary><see cref="Leaves"/> was set.</summary>
    public event Action? Changed;

    /// <summary>Whether this node is to leave; null when the store has the last word.</summary>
    public bool? Leaves
    {
        get => _leaves;
        set
        {
            _leaves = value;
            Changed?.Invoke();
        }
    }

    /// <summary>
    /// The store as a node without quorum acts on it: with the request in it, and, as the power is about to go, with no
    /// policy that keeps resources running on a node that leaves.
    /// </summary>
    public ClusterSnapshot Snapshot
    {
        get
        {
            var snapshot = tracker.Current;
            if (snapshot.Find(Object.SpecOneofCase.Node, self.Node) is not { } node
                || !(Leaves == true || node.Node.Leave))
            {
                return snapshot;
            }

            if (Leaves == false)
            {
                return snapshot with { Objects = With(snapshot.Objects, node, copy => copy.Node.Leave = false) };
            }

            var objects = With(snapshot.Objects, node, copy => copy.Node.Leave = true);
            foreach (var cluster in snapshot.OfKind(Object.SpecOneofCase.Cluster))
            {
                objects = With(objects, cluster, copy => copy.Cluster.NoQuorumPolicy = NoQuorumPolicy.Stop);
            }

            return snapshot with { Objects = objects };
        }
    }

    /// <summary>The store has taken a request; one that was made since stays.</summary>
    public void Recorded(bool leaves)
    {
        if (_leaves == leaves)
        {
            _leaves = null;
        }
    }

    private static ImmutableSortedDictionary<string, Object> With(
        ImmutableSortedDictionary<string, Object> objects, Object found, Action<Object> change)
    {
        var copy = found.Clone();
        change(copy);
        return objects.SetItem(ObjectCodec.Key(found), copy);
    }
}
