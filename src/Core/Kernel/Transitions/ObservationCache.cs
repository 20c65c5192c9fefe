using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Keeps, from plan to plan, the scheduler's input for the records that say only that a resource is stopped. They are
/// nodes times resources, and depend neither on the time nor on other nodes. Any thread may use it.
/// </summary>
internal sealed class ObservationCache
{
    /// <summary>One for each configuration, which the leader's plans and the API's share.</summary>
    private static readonly ConditionalWeakTable<object, ObservationCache> OfObjects = [];

    private readonly ConcurrentDictionary<string, Kept> _nodes = [];

    /// <summary>By instance. Nearly all nodes observe the same, and so share one object.</summary>
    private readonly ConcurrentDictionary<string, ResourceObservation> _last = [];

    public static ObservationCache Of(ClusterSnapshot snapshot) => OfObjects.GetOrCreateValue(snapshot.Objects);

    /// <summary>Converts the plain records of a node, as if no action were under way.</summary>
    public IReadOnlyCollection<ResourceObservation> PlainOn(
        ClusterSnapshot snapshot, string node, MemberRecord member, IReadOnlyDictionary<string, string> attributes)
    {
        var records = snapshot.Resources.PlainOn(node);
        // All that ResourceObservations reads for such a record, but the attributes.
        object basis = (member, snapshot.Deletions, snapshot.Refreshes, snapshot.Restarts,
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
                    pair => new Written(pair.Key, pair.Value),
                    pair => known.GetValueOrDefault(new(pair.Key, pair.Value)) ?? Observe(pair.Key, pair.Value)),
            };
            _nodes[node] = kept;
        }

        return kept.Observations.Values;

        ResourceObservation Observe(string instance, ByteString record) => Shared(ResourceObservations.Of(
            snapshot, new(node, instance), Tables.Resources.Parse(record), member, attributes, [], now: default));
    }

    private ResourceObservation Shared(ResourceObservation seen) =>
        _last.AddOrUpdate(seen.Resource, (_, now) => now, (_, last, now) => last == now ? last : now, seen);

    private readonly record struct Written(string Instance, ByteString Record)
    {
        public override int GetHashCode() => Instance.GetHashCode(StringComparison.Ordinal);
    }

    private sealed record Kept(
        object Basis, IReadOnlyDictionary<string, string> Attributes, object? Records,
        Dictionary<Written, ResourceObservation> Observations);
}
