using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Google.Protobuf;
using Microkernel.Node.V1;

using Entry = System.Collections.Generic.KeyValuePair<
    Microkernel.Kernel.State.ResourceOnNode, Microkernel.Node.V1.ResourceRecord>;

namespace Microkernel.Kernel.State;

/// <summary>
/// What all nodes recorded of resources. Immutable. Each resource is probed on each node, so there can be 100,000
/// records, and nearly all are <see cref="PlainRecord"/>s, which stay the store's own bytes and are parsed whenever
/// they are read. They are kept by node: a change costs the others nothing.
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
    public ImmutableDictionary<string, ByteString> PlainOn(string node) => NodeOf(node).Plain;

    /// <summary>The records of the instances of some resources, on all nodes. It parses no others.</summary>
    public IEnumerable<Entry> OfResources(Func<string, bool> isWanted) =>
        Keys.Where(at => isWanted(InstanceNames.ResourceOf(at.Resource))).Select(at => new Entry(at, this[at]));

    /// <summary>The records that were written or deleted since an earlier state. It parses none.</summary>
    public IEnumerable<ResourceOnNode> ChangedSince(ResourceRecords earlier) =>
        from node in _nodes.Keys.Union(earlier._nodes.Keys)
        from instance in Changed(earlier.NodeOf(node).Notable, NodeOf(node).Notable)
            .Union(Changed(earlier.PlainOn(node), PlainOn(node)))
        select new ResourceOnNode(node, instance);

    public bool ContainsKey(ResourceOnNode key) =>
        NodeOf(key.Node).Notable.ContainsKey(key.Resource) || PlainOn(key.Node).ContainsKey(key.Resource);

    public bool TryGetValue(ResourceOnNode key, [MaybeNullWhen(false)] out ResourceRecord value)
    {
        var node = NodeOf(key.Node);
        value = node.Plain.TryGetValue(key.Resource, out var plain)
            ? Parse(plain)
            : node.Notable.GetValueOrDefault(key.Resource);
        return value is not null;
    }

    public ResourceRecords SetItem(ResourceOnNode at, ResourceRecord record) => SetItem(at, record.ToByteString());

    public ResourceRecords SetItem(ResourceOnNode at, ByteString record)
    {
        var node = NodeOf(at.Node);
        return With(PlainRecord.Is(record)
            ? new(at.Node, node.Notable.Remove(at.Resource), node.Plain.SetItem(at.Resource, record))
            : new(at.Node, node.Notable.SetItem(at.Resource, Parse(record)), node.Plain.Remove(at.Resource)));
    }

    /// <summary>The same records by the declared names. Only the nodes that have changed are translated.</summary>
    public ResourceRecords ByName(RenamedResources names) =>
        names.IsEmpty ? this : new(_nodes.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.ByName(names)));

    public ResourceRecords Remove(ResourceOnNode at) =>
        With(new(at.Node, NodeOf(at.Node).Notable.Remove(at.Resource), PlainOn(at.Node).Remove(at.Resource)));

    public IEnumerator<Entry> GetEnumerator() => _nodes.Values.SelectMany(node => node).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static ResourceRecord Parse(ByteString record) => ResourceRecord.Parser.ParseFrom(record);

    private static IEnumerable<string> Changed<T>(
        ImmutableDictionary<string, T> before, ImmutableDictionary<string, T> after)
        where T : class => before == after ? [] : before.Keys.Where(key => !after.ContainsKey(key))
            .Concat(after.Where(pair => before.GetValueOrDefault(pair.Key) != pair.Value).Select(pair => pair.Key));

    private OfNode NodeOf(string node) => _nodes.GetValueOrDefault(node, None);

    private ResourceRecords With(OfNode node) =>
        new(node.Count == 0 ? _nodes.Remove(node.Name) : _nodes.SetItem(node.Name, node));

    private sealed record Translation(RenamedResources Names, OfNode Node);

    private sealed class OfNode(
        string name, ImmutableDictionary<string, ResourceRecord> notable,
        ImmutableDictionary<string, ByteString> plain) : IReadOnlyCollection<Entry>
    {
        private Translation? _byName;

        public string Name => name;

        public ImmutableDictionary<string, ResourceRecord> Notable => notable;

        public ImmutableDictionary<string, ByteString> Plain => plain;

        public int Count => Notable.Count + Plain.Count;

        public IEnumerable<ResourceOnNode> Keys =>
            Notable.Keys.Concat(Plain.Keys).Select(instance => new ResourceOnNode(Name, instance));

        public Entry[] NotableEntries =>
            field ??= [.. Notable.Select(pair => new Entry(new(Name, pair.Key), pair.Value))];

        public OfNode ByName(RenamedResources names)
        {
            var known = _byName;
            if (known?.Names != names)
            {
                known = new Translation(names, new OfNode(Name, names.ByName(Notable), names.ByName(Plain)));
                _byName = known;
            }

            return known.Node;
        }

        public IEnumerator<Entry> GetEnumerator() => NotableEntries
            .Concat(Plain.Select(pair => new Entry(new(Name, pair.Key), Parse(pair.Value)))).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
