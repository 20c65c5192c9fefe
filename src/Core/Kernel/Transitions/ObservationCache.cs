using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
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
    public IEnumerable<ResourceObservation> PlainOn(
        ClusterSnapshot snapshot, string node, MemberRecord member, IReadOnlyDictionary<string, string> attributes)
    {
        var records = snapshot.Resources;
        // All that ResourceObservations reads for such a record, but the attributes.
        object basis = (member, snapshot.Deletions, snapshot.Refreshes, snapshot.Restarts,
            snapshot.Reports.GetValueOrDefault(node));
        var kept = _nodes.GetValueOrDefault(node);
        if (kept is null || !kept.Basis.Equals(basis) || !kept.Attributes.SequenceEqual(attributes))
        {
            kept = new Kept(basis, attributes, Converted.None, Converted.None);
        }

        var keys = records.PlainOn(node);
        var row = records.RowOf(node);
        kept = kept with
        {
            Keys = kept.Keys.Source == keys
                ? kept.Keys
                : new(keys, [.. keys.Select(pair => Observe(pair.Key, Tables.Resources.Parse(pair.Value)))]),
            Row = kept.Row.Source == row ? kept.Row : new(row, row.ConvertAll(Observe)),
        };
        _nodes[node] = kept;
        var overridden = records.NotableOn(node).Select(pair => pair.Key.Resource).Concat(keys.Keys).ToHashSet();
        return kept.Keys.Observations.Concat(kept.Row.Observations.Where(seen => !overridden.Contains(seen.Resource)));

        ResourceObservation Observe(string instance, ResourceRecord record) => Shared(
            ResourceObservations.Of(snapshot, new(node, instance), record, member, attributes, [], now: default));
    }

    private ResourceObservation Shared(ResourceObservation seen) =>
        _last.AddOrUpdate(seen.Resource, (_, now) => now, (_, last, now) => last == now ? last : now, seen);

    private sealed record Converted(object? Source, ResourceObservation[] Observations)
    {
        public static readonly Converted None = new(null, []);
    }

    private sealed record Kept(
        object Basis, IReadOnlyDictionary<string, string> Attributes, Converted Keys, Converted Row);
}
