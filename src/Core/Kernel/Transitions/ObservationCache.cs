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
    public IReadOnlyCollection<ResourceObservation> PlainOn(
        ClusterSnapshot snapshot, string node, MemberRecord member, IReadOnlyDictionary<string, string> attributes)
    {
        var records = snapshot.Resources.PlainOn(node);
        // All that ResourceObservations reads for such a record, but the attributes.
        object basis = (member, snapshot.Objects, snapshot.Deletions, snapshot.Refreshes, snapshot.Restarts,
            snapshot.Reports.GetValueOrDefault(node));
        var kept = _nodes.GetValueOrDefault(node);
        if (kept is null || !kept.Basis.Equals(basis) || !kept.Attributes.SequenceEqual(attributes))
        {
            kept = new Kept(basis, attributes, Records: null, []);
        }

        if (kept.Records != records)
        {
            var known = kept.Observations;
            kept = kept with
            {
                Records = records,
                Observations = records.ToDictionary(
                    pair => pair.Value, pair => known.GetValueOrDefault(pair.Value) ?? Observe(pair.Key, pair.Value)),
            };
            _nodes[node] = kept;
        }

        return kept.Observations.Values;

        ResourceObservation Observe(string instance, PlainRecord record) => ResourceObservations.Of(
            snapshot, new(node, instance), record.Parse(), member, attributes, [], now: default);
    }

    private sealed record Kept(
        object Basis, IReadOnlyDictionary<string, string> Attributes, object? Records,
        Dictionary<PlainRecord, ResourceObservation> Observations);
}
