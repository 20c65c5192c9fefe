using System.Collections.Concurrent;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Configuration;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>Indexes of the declared objects, computed once for each change.</summary>
internal sealed class ObjectIndex
{
    private readonly ConcurrentDictionary<string, string> _digests = new();
    private readonly ConcurrentDictionary<string, ulong> _fingerprints = new();
    private readonly ConcurrentDictionary<string, IReadOnlySet<string>> _notProbed = new();
    private readonly Dictionary<Object.SpecOneofCase, Dictionary<string, Object>> _byName;
    private ILookup<string, string>? _dependencies;
    private ILookup<string, Object>? _files;

    public ObjectIndex(IReadOnlyDictionary<string, Object> objects, IEnumerable<DeletionRecord> deletions)
    {
        ByKind = objects.Values.ToLookup(found => found.SpecCase);
        _byName = ByKind.ToDictionary(kind => kind.Key, kind => kind.ToDictionary(found => found.Name()));
        Cluster = EffectiveCluster.Of(ByKind[Object.SpecOneofCase.Cluster]
            .FirstOrDefault(found => found.Metadata.Name == Defaults.ClusterName)?.Cluster);
        foreach (var group in ByKind[Object.SpecOneofCase.Group])
        {
            foreach (var member in group.Group.Members)
            {
                GroupsOfMembers.TryAdd(member, group.Group);
            }
        }

        // A name that is declared again belongs to the new object; resources and groups share their names.
        var groups = ByKind[Object.SpecOneofCase.Group].Select(group => group.Name()).ToHashSet();
        var taken = ByKind[Object.SpecOneofCase.Resource].Select(resource => resource.InstanceName()).ToHashSet();
        foreach (var deleted in deletions.SelectMany(deletion => deletion.Objects))
        {
            if (!objects.ContainsKey(ObjectCodec.Key(deleted)) &&
                !(deleted.Resource is not null
                    && (groups.Contains(deleted.Name()) || taken.Overlaps([deleted.Name(), deleted.InstanceName()]))))
            {
                Deleted[(deleted.SpecCase, deleted.Name())] = deleted;
            }
        }

        foreach (var (key, order) in Deleted.Where(pair => pair.Value.Order is not null).ToList())
        {
            if (!IsDeleted(order.Order.First) || !IsDeleted(order.Order.Then))
            {
                Deleted.Remove(key);
            }
        }

        Renamed = new RenamedResources(ByKind[Object.SpecOneofCase.Resource].Concat(Deleted.Values));
        MonitorsStopped = ByKind[Object.SpecOneofCase.Resource].Concat(Deleted.Values)
            .Any(found => found.Resource is { } spec && spec.Operations.Any(said => said.Role == Role.Stopped));

        bool IsDeleted(string resource) => Deleted.ContainsKey((Object.SpecOneofCase.Resource, resource));
    }

    /// <summary>Deleted objects that still count.</summary>
    public Dictionary<(Object.SpecOneofCase Kind, string Name), Object> Deleted { get; } = [];

    /// <summary>Resources whose agents know them by another name.</summary>
    public RenamedResources Renamed { get; }

    /// <summary>For each resource those that it depends on directly.</summary>
    public ILookup<string, string> Dependencies => _dependencies ??= ResourceDependencies.Of(
        ByKind[Object.SpecOneofCase.Group],
        ByKind[Object.SpecOneofCase.Order].Concat(Deleted.Values).Select(found => found.Order).OfType<OrderSpec>());

    /// <summary>For each resource the Files that it needs.</summary>
    public ILookup<string, Object> Files =>
        _files ??= FileNeeds.Of(ByKind[Object.SpecOneofCase.Resource], ByKind[Object.SpecOneofCase.File]);

    /// <summary>Declared resources that are globally unique clones, by themselves or with their groups.</summary>
    public IReadOnlySet<string> UniqueClones => field ??= ByKind[Object.SpecOneofCase.Resource]
        .Where(found => CloneOf(found.Name(), found.Resource) is { GloballyUnique: true })
        .Select(found => found.Name()).ToHashSet();

    /// <summary>For each node its FencingLevels.</summary>
    public ILookup<string, Object> FencingLevels =>
        field ??= ByKind[Object.SpecOneofCase.FencingLevel].ToLookup(level => level.FencingLevel.Node);

    /// <summary>Whether any resource is monitored where it is stopped.</summary>
    public bool MonitorsStopped { get; }

    /// <summary>Objects by kind, sorted by name.</summary>
    public ILookup<Object.SpecOneofCase, Object> ByKind { get; }

    /// <summary>The group of each resource that is in one.</summary>
    public Dictionary<string, GroupSpec> GroupsOfMembers { get; } = [];

    /// <summary>What holds for the cluster as a whole, defaults filled in.</summary>
    public EffectiveCluster Cluster { get; }

    public Object? Find(Object.SpecOneofCase kind, string name) =>
        _byName.TryGetValue(kind, out var ofKind) && ofKind.TryGetValue(name, out var found) ? found : null;

    /// <summary>A member of a group is cloned only with its group, as the scheduler has it.</summary>
    public CloneSpec? CloneOf(string name, ResourceSpec? resource) =>
        GroupsOfMembers.TryGetValue(name, out var group) ? group.Clone_ : resource?.Clone_;

    /// <summary>Resources that locations keep from being probed on a node.</summary>
    public IReadOnlySet<string> NotProbedOn(string node) =>
        _notProbed.GetOrAdd(node, static (name, objects) => Discovery.LeftOut(objects, name), ByKind);

    /// <summary>Digest of a declared resource's definition.</summary>
    public string DigestOf(Object resource) =>
        _digests.GetOrAdd(resource.Metadata.Name, static (_, found) => DefinitionDigest.Of(found.Resource), resource);

    /// <summary>Fingerprint of that definition together with its Files.</summary>
    public ulong FingerprintOf(Object resource) => _fingerprints.GetOrAdd(
        resource.Metadata.Name, name => Fingerprints.Of(DigestOf(resource), Files[name].Select(Fingerprints.OfFile)));
}
