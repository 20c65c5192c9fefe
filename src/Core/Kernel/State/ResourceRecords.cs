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
/// records. Nearly all are in a <see cref="NotRunningRow"/>, which a record with a key of its own overrides. Such a
/// <see cref="PlainRecord"/> stays the store's bytes. They are kept by node: a change costs the others nothing.
/// </summary>
internal sealed class ResourceRecords : IReadOnlyDictionary<ResourceOnNode, ResourceRecord>
{
    public static readonly ResourceRecords Empty = new([]);

    private static readonly OfNode None = new("", [], [], NotRunningRow.Empty);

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

    public bool HasAnyOn(string node) => _nodes.ContainsKey(node);

    /// <summary>Those of <see cref="Notable"/> that are of one node.</summary>
    public IReadOnlyList<Entry> NotableOn(string node) => NodeOf(node).NotableEntries;

    /// <summary>The other records of a node that have keys; the same object until one of them changes.</summary>
    public ImmutableDictionary<string, ByteString> PlainOn(string node) => NodeOf(node).Plain;

    /// <summary>The row of a node, including the entries that keys override.</summary>
    public NotRunningRow RowOf(string node) => NodeOf(node).Row;

    /// <summary>Whether a record has a key of its own in the store.</summary>
    public bool HasOwnKey(ResourceOnNode at) => NodeOf(at.Node).HasOwnKey(at.Resource);

    /// <summary>The run of a core that has written a record; null where there is none.</summary>
    public string? IncarnationOf(ResourceOnNode at) =>
        HasOwnKey(at) ? this[at].Incarnation : RowOf(at.Node).IncarnationOf(at.Resource);

    /// <summary>Whether there is a record that is not notable.</summary>
    public bool IsPlain(ResourceOnNode at) => !NodeOf(at.Node).Notable.ContainsKey(at.Resource) && ContainsKey(at);

    /// <summary>The records of the instances of some resources, on all nodes. It parses no others.</summary>
    public IEnumerable<Entry> OfResources(Func<string, bool> isWanted) =>
        Keys.Where(at => isWanted(InstanceNames.ResourceOf(at.Resource))).Select(at => new Entry(at, this[at]));

    /// <summary>The records that were written or deleted since an earlier state. It parses none.</summary>
    public IEnumerable<ResourceOnNode> ChangedSince(ResourceRecords earlier) =>
        from node in _nodes.Keys.Union(earlier._nodes.Keys)
        where earlier.NodeOf(node) != NodeOf(node)
        from instance in Changed(earlier.NodeOf(node).Notable, NodeOf(node).Notable)
            .Union(Changed(earlier.PlainOn(node), PlainOn(node)))
            .Union(RowOf(node).ChangedSince(earlier.RowOf(node)).Where(one => !HasOwnKey(new(node, one))))
        select new ResourceOnNode(node, instance);

    public bool ContainsKey(ResourceOnNode key) => RowOf(key.Node).Contains(key.Resource) || HasOwnKey(key);

    public bool TryGetValue(ResourceOnNode key, [MaybeNullWhen(false)] out ResourceRecord value)
    {
        var node = NodeOf(key.Node);
        value = node.Plain.TryGetValue(key.Resource, out var plain)
            ? Parse(plain)
            : node.Notable.GetValueOrDefault(key.Resource) ?? node.Row.Find(key.Resource);
        return value is not null;
    }

    public ResourceRecords SetItem(ResourceOnNode at, ResourceRecord record) => SetItem(at, record.ToByteString());

    public ResourceRecords SetItem(ResourceOnNode at, ByteString record)
    {
        var node = NodeOf(at.Node);
        return With(PlainRecord.Is(record)
            ? new(at.Node, node.Notable.Remove(at.Resource), node.Plain.SetItem(at.Resource, record), node.Row)
            : new(at.Node, node.Notable.SetItem(at.Resource, Parse(record)), node.Plain.Remove(at.Resource), node.Row));
    }

    public ResourceRecords SetRow(string node, NotRunningRow row) =>
        With(new(node, NodeOf(node).Notable, PlainOn(node), row));

    /// <summary>The same records by the declared names. Only the nodes that have changed are translated.</summary>
    public ResourceRecords ByName(RenamedResources names) =>
        names.IsEmpty ? this : new(_nodes.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.ByName(names)));

    /// <summary>Removes the key of a record.</summary>
    public ResourceRecords Remove(ResourceOnNode at) => With(new(
        at.Node, NodeOf(at.Node).Notable.Remove(at.Resource), PlainOn(at.Node).Remove(at.Resource), RowOf(at.Node)));

    public IEnumerator<Entry> GetEnumerator() => _nodes.Values.SelectMany(node => node).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static ResourceRecord Parse(ByteString record) => ResourceRecord.Parser.ParseFrom(record);

    private static IEnumerable<string> Changed<T>(
        ImmutableDictionary<string, T> before, ImmutableDictionary<string, T> after)
        where T : class => before == after ? [] : before.Keys.Where(key => !after.ContainsKey(key))
            .Concat(after.Where(pair => before.GetValueOrDefault(pair.Key) != pair.Value).Select(pair => pair.Key));

    private OfNode NodeOf(string node) => _nodes.GetValueOrDefault(node, None);

    private ResourceRecords With(OfNode node) =>
        new(node.IsEmpty ? _nodes.Remove(node.Name) : _nodes.SetItem(node.Name, node));

    private sealed record Translation(RenamedResources Names, OfNode Node);

    private sealed class OfNode(
        string name, ImmutableDictionary<string, ResourceRecord> notable,
        ImmutableDictionary<string, ByteString> plain, NotRunningRow row) : IReadOnlyCollection<Entry>
    {
        private Translation? _byName;

        public string Name => name;

        public ImmutableDictionary<string, ResourceRecord> Notable => notable;

        public ImmutableDictionary<string, ByteString> Plain => plain;

        public NotRunningRow Row => row;

        public bool IsEmpty => Notable.IsEmpty && Plain.IsEmpty && Row.IsEmpty;

        public int Count => Notable.Count + Plain.Count + OnlyInRow.Count();

        public IEnumerable<ResourceOnNode> Keys =>
            Notable.Keys.Concat(Plain.Keys).Concat(OnlyInRow).Select(instance => new ResourceOnNode(Name, instance));

        public Entry[] NotableEntries =>
            field ??= [.. Notable.Select(pair => new Entry(new(Name, pair.Key), pair.Value))];

        private IEnumerable<string> OnlyInRow => Row.Instances.Where(instance => !HasOwnKey(instance));

        public bool HasOwnKey(string instance) => Notable.ContainsKey(instance) || Plain.ContainsKey(instance);

        public OfNode ByName(RenamedResources names)
        {
            var known = _byName;
            if (known?.Names != names)
            {
                known = new(names, new OfNode(Name, names.ByName(Notable), names.ByName(Plain), Row.ByName(names)));
                _byName = known;
            }

            return known.Node;
        }

        public IEnumerator<Entry> GetEnumerator() => NotableEntries
            .Concat(Plain.Select(pair => new Entry(new(Name, pair.Key), Parse(pair.Value))))
            .Concat(OnlyInRow.Select(instance => new Entry(new(Name, instance), Row.Find(instance)!))).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
