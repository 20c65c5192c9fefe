using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Google.Protobuf;
using Microkernel.Node.V1;

using Entry = System.Collections.Generic.KeyValuePair<
    Microkernel.Kernel.State.ResourceOnNode, Microkernel.Node.V1.ResourceRecord>;

namespace Microkernel.Kernel.State;

/// <summary>
/// A record that says only that a resource is stopped, as its bytes: parsed, it takes twelve times the memory. Two are
/// equal only if they come from the same write.
/// </summary>
internal readonly record struct PlainRecord(byte[] Bytes)
{
    public ResourceRecord Parse() => ResourceRecord.Parser.ParseFrom(Bytes);
}

/// <summary>
/// What all nodes recorded of resources. Immutable. Each resource is probed on each node, so there can be 100,000
/// records, and nearly all are <see cref="PlainRecord"/>s, which are parsed whenever they are read. They are kept by
/// node: a change costs the others nothing.
/// </summary>
internal sealed class ResourceRecords : IReadOnlyDictionary<ResourceOnNode, ResourceRecord>
{
    public static readonly ResourceRecords Empty = new([]);

    private static readonly OfNode None = new("", [], []);

    private readonly ImmutableDictionary<string, OfNode> _nodes;

    private ResourceRecords(ImmutableDictionary<string, OfNode> nodes) => _nodes = nodes;

    /// <summary>The records that say more than that a resource is stopped.</summary>
    public IEnumerable<Entry> Notable => _nodes.Values.SelectMany(node => node.NotableEntries);

    public int Count => _nodes.Values.Sum(node => node.Count);

    public IEnumerable<ResourceOnNode> Keys => _nodes.Values.SelectMany(node => node.Keys);

    public IEnumerable<ResourceRecord> Values => this.Select(entry => entry.Value);

    public ResourceRecord this[ResourceOnNode key] =>
        TryGetValue(key, out var record) ? record : throw new KeyNotFoundException($"{key} has no record");

    /// <summary>The records of one node; the same object for as long as none of them changes.</summary>
    public IReadOnlyCollection<Entry> On(string node) => NodeOf(node);

    /// <summary>Those of <see cref="Notable"/> that are of one node.</summary>
    public IReadOnlyList<Entry> NotableOn(string node) => NodeOf(node).NotableEntries;

    /// <summary>The other records of a node, by instance; the same object until one of them changes.</summary>
    public ImmutableDictionary<string, PlainRecord> PlainOn(string node) => NodeOf(node).Plain;

    /// <summary>The records of the instances of some resources, on all nodes. It parses no others.</summary>
    public IEnumerable<Entry> OfResources(Func<string, bool> isWanted) =>
        Keys.Where(at => isWanted(InstanceNames.ResourceOf(at.Resource))).Select(at => new Entry(at, this[at]));

    public bool ContainsKey(ResourceOnNode key) =>
        NodeOf(key.Node).Notable.ContainsKey(key.Resource) || PlainOn(key.Node).ContainsKey(key.Resource);

    public bool TryGetValue(ResourceOnNode key, [MaybeNullWhen(false)] out ResourceRecord value)
    {
        var node = NodeOf(key.Node);
        value = node.Plain.TryGetValue(key.Resource, out var plain)
            ? plain.Parse()
            : node.Notable.GetValueOrDefault(key.Resource);
        return value is not null;
    }

    public ResourceRecords SetItem(ResourceOnNode at, ResourceRecord record)
    {
        var node = NodeOf(at.Node);
        return With(IsPlain(record)
            ? new(at.Node, node.Notable.Remove(at.Resource), node.Plain.SetItem(at.Resource, new(record.ToByteArray())))
            : new(at.Node, node.Notable.SetItem(at.Resource, record), node.Plain.Remove(at.Resource)));
    }

    public ResourceRecords Remove(ResourceOnNode at) =>
        With(new(at.Node, NodeOf(at.Node).Notable.Remove(at.Resource), PlainOn(at.Node).Remove(at.Resource)));

    public IEnumerator<Entry> GetEnumerator() => _nodes.Values.SelectMany(node => node).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static bool IsPlain(ResourceRecord record) => record is
    {
        State: RecordedState.Stopped, Pending: PendingOrder.Unspecified, Unfinished: null, ExpectedFrom: "",
        LastFailure: null, LeftAt: null, FencedForStop: null,
        Kept: KeptClaim.Unspecified,
    };

    private OfNode NodeOf(string node) => _nodes.GetValueOrDefault(node, None);

    private ResourceRecords With(OfNode node) =>
        new(node.Count == 0 ? _nodes.Remove(node.Name) : _nodes.SetItem(node.Name, node));

    private sealed class OfNode(
        string name, ImmutableDictionary<string, ResourceRecord> notable,
        ImmutableDictionary<string, PlainRecord> plain) : IReadOnlyCollection<Entry>
    {
        public string Name => name;

        public ImmutableDictionary<string, ResourceRecord> Notable => notable;

        public ImmutableDictionary<string, PlainRecord> Plain => plain;

        public int Count => Notable.Count + Plain.Count;

        public IEnumerable<ResourceOnNode> Keys =>
            Notable.Keys.Concat(Plain.Keys).Select(instance => new ResourceOnNode(Name, instance));

        public Entry[] NotableEntries =>
            field ??= [.. Notable.Select(pair => new Entry(new(Name, pair.Key), pair.Value))];

        public IEnumerator<Entry> GetEnumerator() => NotableEntries
            .Concat(Plain.Select(pair => new Entry(new(Name, pair.Key), pair.Value.Parse()))).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
