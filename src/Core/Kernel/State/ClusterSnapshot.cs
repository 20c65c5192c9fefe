using System.Collections.Immutable;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>A resource on a node.</summary>
internal readonly record struct ResourceOnNode(string Node, string Resource);

/// <summary>An attribute of a node.</summary>
internal readonly record struct AttributeOfNode(string Node, string Name);

/// <summary>All that the core keeps in the store, as of one revision. Immutable.</summary>
internal sealed partial record ClusterSnapshot
{
    public static readonly ClusterSnapshot Empty = new();

    private ResourceRecords? _resources;
    private ObjectIndex? _index;

    /// <summary>Store revision that this is true at.</summary>
    public long Revision { get; init; }

    /// <summary>Revision of the last change of anything that is kept here; events and grants are not.</summary>
    public long ContentRevision { get; init; }

    /// <summary>Revision of the last change of an object: plans made from the same objects can share work.</summary>
    public long ObjectsRevision { get; init; }

    /// <summary>Declared objects by store key.</summary>
    public ImmutableSortedDictionary<string, Object> Objects
    {
        get;
        init
        {
            field = value;
            _index = null;
            _resources = null;
        }
    } = ImmutableSortedDictionary.Create<string, Object>(StringComparer.Ordinal);

    /// <summary>What was deleted and may still be active, by store key, the oldest first.</summary>
    public ImmutableSortedDictionary<string, DeletionRecord> Deletions
    {
        get;
        init
        {
            field = value;
            _index = null;
            _resources = null;
        }
    } = ImmutableSortedDictionary.Create<string, DeletionRecord>(StringComparer.Ordinal);

    /// <summary>What nodes recorded of resources, by the names that agents know them by, as in the store.</summary>
    public ResourceRecords StoredResources
    {
        get;
        init
        {
            field = value;
            _resources = null;
        }
    } = ResourceRecords.Empty;

    /// <summary>The same by the names that they are declared with.</summary>
    public ResourceRecords Resources
    {
        get => _resources ??= StoredResources.ByName(Renamed);
        init
        {
            StoredResources = value;
            _resources = value;
        }
    }

    /// <summary>Resources whose agents know them by another name.</summary>
    public RenamedResources Renamed => Index.Renamed;

    /// <summary>The traits of all agents.</summary>
    public AgentTraitsTable Agents => new(AgentTraits);

    /// <summary>Objects of one kind, by name.</summary>
    public IEnumerable<Object> OfKind(Object.SpecOneofCase kind) => Index.ByKind[kind];

    /// <summary>Finds an object; null when it is not declared.</summary>
    public Object? Find(Object.SpecOneofCase kind, string name) => Index.Find(kind, name);

    /// <summary>Deleted objects that still count, as resources have yet to stop by them.</summary>
    public IEnumerable<Object> Deleted => Index.Deleted.Values;

    /// <summary>What plans are made from: the declared objects and the <see cref="Deleted"/> ones.</summary>
    public IEnumerable<Object> Planned => Objects.Values.Concat(Deleted);

    /// <summary>Finds an object among the <see cref="Planned"/> ones.</summary>
    public Object? FindPlanned(Object.SpecOneofCase kind, string name) =>
        Find(kind, name) ?? Index.Deleted.GetValueOrDefault((kind, name));

    /// <summary>
    /// The Resource that an instance is of, also where it was deleted and has yet to stop; otherwise null.
    /// </summary>
    public Object? DeclarationOf(string instance) =>
        FindPlanned(Object.SpecOneofCase.Resource, InstanceNames.ResourceOf(instance));

    /// <summary>How a resource is cloned, by itself or with its group; null when it is not.</summary>
    public Microkernel.V1.CloneSpec? CloneOf(string resource)
    {
        var spec = FindPlanned(Object.SpecOneofCase.Resource, resource)?.Resource;
        var clone = Index.CloneOf(resource, spec);
        return clone is { Notify: false, Promotable: not null }
            && Agents.Has(spec?.Agent ?? "", traits => traits.NeedsNotifications)
            ? new(clone) { Notify = true }
            : clone;
    }

    /// <summary>
    /// Resources that stop only after an instance has, by groups and orders; without those that they depend on in turn.
    /// </summary>
    public IEnumerable<string> DependenciesOf(string instance) =>
        Index.Dependencies[InstanceNames.ResourceOf(instance)];

    /// <summary>Whether any resource is monitored where it is stopped.</summary>
    public bool MonitorsStopped => Index.MonitorsStopped;

    /// <summary>The FencingLevels of a node, by name.</summary>
    public IEnumerable<Object> FencingLevelsOf(string node) => Index.FencingLevels[node];

    /// <summary>The Files that an instance needs.</summary>
    public IEnumerable<Object> FilesOf(string instance) => Index.Files[InstanceNames.ResourceOf(instance)];

    /// <summary>Whether a resource or its group is in maintenance.</summary>
    public bool IsInMaintenance(Object resource) => resource.Resource.IsInMaintenance(GroupOf(resource));

    /// <summary>Whether a node is in maintenance, by itself or with the cluster.</summary>
    public bool IsInMaintenance(string node) => Cluster.Maintenance || HasOwnMaintenance(node);

    /// <summary>Whether a node itself is declared to be in maintenance.</summary>
    public bool HasOwnMaintenance(string node) => Find(Object.SpecOneofCase.Node, node) is { Node.Maintenance: true };

    /// <summary>
    /// Whether the cluster acts on a resource on a node: nothing around it is unmanaged or in maintenance.
    /// </summary>
    public bool IsManagedOn(Object resource, string node) => IsManaged(resource) && !IsInMaintenance(node);

    /// <summary>The same of an instance, whose resource may not be declared.</summary>
    public bool IsManagedOn(string instance, string node) => DeclarationOf(instance) is { } declared
        ? IsManagedOn(declared, node)
        : !IsInMaintenance(node);

    /// <summary>Whether the cluster acts on a resource, on nodes that are not in maintenance.</summary>
    public bool IsManaged(Object resource) => resource.Resource.IsManaged(GroupOf(resource), Cluster);

    /// <summary>Whether a resource or its group is to be stopped.</summary>
    public bool IsDisabled(Object resource) => resource.Resource.IsDisabled(GroupOf(resource));

    /// <summary>Whether it is no problem that a resource runs nowhere.</summary>
    public bool IsOptional(string resource) => Find(Object.SpecOneofCase.Resource, resource)?.Metadata.Annotations
        .GetValueOrDefault(StatusAnnotations.Optional) == "true";

    /// <summary>Names of the resources whose instances are numbered: those of globally unique clones.</summary>
    public IReadOnlySet<string> UniqueClones => Index.UniqueClones;

    /// <summary>How many nodes can run resources.</summary>
    public int HostCount => OfKind(Object.SpecOneofCase.Node).Count(node => node.Node.Role != V1.NodeRole.Witness);

    /// <summary>The names under which nodes record a declared resource.</summary>
    public IEnumerable<string> InstancesOf(string resource) => CloneOf(resource) is { GloballyUnique: true } clone
        ? Enumerable.Range(0, clone.HasMax ? (int)clone.Max : HostCount).Select(number => $"{resource}:{number}")
        : [resource];

    /// <summary>Resources that locations keep from being probed on a node.</summary>
    public IReadOnlySet<string> NotProbedOn(string node) => Index.NotProbedOn(node);

    /// <summary>Priority of a resource: its own, or else its group's.</summary>
    public int PriorityOf(Object resource) => resource.Resource.EffectivePriority(GroupOf(resource));

    /// <summary>Digest of the definition of a declared resource.</summary>
    public string DigestOf(Object resource) => Index.DigestOf(resource);

    /// <summary>Fingerprint of that definition together with its Files.</summary>
    public ulong FingerprintOf(Object resource) => Index.FingerprintOf(resource);

    /// <summary>What holds for the cluster as a whole, defaults filled in.</summary>
    public EffectiveCluster Cluster => Index.Cluster;

    private ObjectIndex Index => _index ??= new ObjectIndex(Objects, Deletions.Values);

    public Microkernel.V1.GroupSpec? GroupOf(Object resource) =>
        Index.GroupsOfMembers.GetValueOrDefault(resource.Name());
}
