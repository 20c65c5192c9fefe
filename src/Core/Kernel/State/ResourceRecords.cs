using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Microkernel.Node.V1;

using Entry = System.Collections.Generic.KeyValuePair<
    Microkernel.Kernel.State.ResourceOnNode, Microkernel.Node.V1.ResourceRecord>;

namespace Microkernel.Kernel.State;

/// <summary>
/// What all nodes recorded of resources. Immutable. Each resource is probed on each node, so there can be 100,000
/// records, and nearly all say only that it does not run there. They are kept by node: a change costs the others
/// nothing.
/// </summary>
internal sealed class ResourceRecords : IReadOnlyDictionary<ResourceOnNode, ResourceRecord>
{
    public static readonly ResourceRecords Empty = new(ImmutableDictionary<string, OfNode>.Empty);

    private readonly ImmutableDictionary<string, OfNode> _nodes;

    private ResourceRecords(ImmutableDictionary<string, OfNode> nodes) => _nodes = nodes;

    /// <summary>The records that say more than that a resource is stopped.</summary>
    public IEnumerable<Entry> Notable => _nodes.Values.SelectMany(node => node.Notable);

    public int Count => _nodes.Values.Sum(node => node.Records.Count);

    public IEnumerable<ResourceOnNode> Keys => this.Select(entry => entry.Key);

    public IEnumerable<ResourceRecord> Values => this.Select(entry => entry.Value);

    public ResourceRecord this[ResourceOnNode key] => _nodes[key.Node].Records[key.Resource];

    /// <summary>The records of one node.</summary>
    public IReadOnlyList<Entry> On(string node) => _nodes.GetValueOrDefault(node)?.All ?? [];

    /// <summary>Those of <see cref="Notable"/> that are of one node.</summary>
    public IReadOnlyList<Entry> NotableOn(string node) => _nodes.GetValueOrDefault(node)?.Notable ?? [];

    /// <summary>The other records of a node; the same list for as long as none of the node's changes.</summary>
    public IReadOnlyList<Entry> PlainOn(string node) => _nodes.GetValueOrDefault(node)?.Plain ?? [];

    public bool ContainsKey(ResourceOnNode key) => TryGetValue(key, out _);

    public bool TryGetValue(ResourceOnNode key, [MaybeNullWhen(false)] out ResourceRecord value)
    {
        value = null;
        return _nodes.TryGetValue(key.Node, out var node) && node.Records.TryGetValue(key.Resource, out value);
    }

    public ResourceRecords SetItem(ResourceOnNode at, ResourceRecord record) =>
        With(at.Node, RecordsOf(at.Node).SetItem(at.Resource, record));

    public ResourceRecords Remove(ResourceOnNode at) => With(at.Node, RecordsOf(at.Node).Remove(at.Resource));

    public IEnumerator<Entry> GetEnumerator() => _nodes.Values.SelectMany(node => node.All).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static bool IsNotable(ResourceRecord record) => record is not
    {
        State: RecordedState.Stopped, Pending: PendingOrder.Unspecified, Unfinished: null, ExpectedFrom: "",
        LastFailure: null, LeftAt: null, FencedForStop: null,
        Kept: KeptClaim.Unspecified,
    };

    private ImmutableDictionary<string, ResourceRecord> RecordsOf(string node) =>
        _nodes.GetValueOrDefault(node)?.Records ?? ImmutableDictionary<string, ResourceRecord>.Empty;

    private ResourceRecords With(string node, ImmutableDictionary<string, ResourceRecord> records) =>
        new(records.IsEmpty ? _nodes.Remove(node) : _nodes.SetItem(node, new OfNode(node, records)));

    private sealed class OfNode(string node, ImmutableDictionary<string, ResourceRecord> records)
    {
        public ImmutableDictionary<string, ResourceRecord> Records => records;

        public Entry[] All =>
            field ??= [.. records.Select(pair => new Entry(new ResourceOnNode(node, pair.Key), pair.Value))];

        public Entry[] Notable => field ??= Array.FindAll(All, entry => IsNotable(entry.Value));

        public Entry[] Plain => field ??= Array.FindAll(All, entry => !IsNotable(entry.Value));
    }
}
