using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Keeps, from plan to plan, the scheduler's input for the records that say only that a resource is stopped. They are
/// nodes times resources, and depend neither on the time nor on other nodes.
/// </summary>
internal sealed class ObservationCache
{
    private readonly Dictionary<string, Kept> _nodes = [];

    /// <summary>Converts the plain records of a node, as if no action were under way.</summary>
    public ResourceObservation[] PlainOn(
        ClusterSnapshot snapshot, string node, MemberRecord member, IReadOnlyDictionary<string, string> attributes)
    {
        var records = snapshot.Resources.PlainOn(node);
        // All that ResourceObservations reads for such a record, but the attributes.
        object basis = (records, member, snapshot.Objects, snapshot.Deletions, snapshot.Refreshes,
            snapshot.Restarts, snapshot.Reports.GetValueOrDefault(node));
        if (!_nodes.TryGetValue(node, out var kept) || !kept.Basis.Equals(basis)
            || !kept.Attributes.SequenceEqual(attributes))
        {
            kept = new Kept(basis, attributes, [.. records.Select(pair =>
                ResourceObservations.Of(snapshot, pair.Key, pair.Value, member, attributes, [], now: default))]);
            _nodes[node] = kept;
        }

        return kept.Observations;
    }

    private sealed record Kept(
        object Basis, IReadOnlyDictionary<string, string> Attributes, ResourceObservation[] Observations);
}
