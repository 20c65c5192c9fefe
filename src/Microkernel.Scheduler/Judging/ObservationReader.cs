using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>Puts what was seen on nodes together with the resources that it is about.</summary>
internal sealed class ObservationReader(
    Cluster cluster, ClusterConfiguration configuration, ResourceBuilder resources)
{
    private readonly InstanceFinder _instances = new(cluster, resources);
    private readonly List<Sighting> _sightings = new(configuration.Resources.Count);
    private readonly List<(Resource Clone, Node Node, ResourceObservation Seen, DeclaredResource Declared)> _inactive = [];
    private readonly SortedDictionary<string, Resource> _orphans = new(StringComparer.Ordinal);

    // What the node before told of at each place: as a rule all nodes tell of the same resources in the same order.
    private readonly List<(string Name, DeclaredResource? Declared)> _told = new(configuration.Resources.Count);

    /// <exception cref="ArgumentException">A resource was seen twice on a node.</exception>
    public void Read(IReadOnlyList<(Node Node, NodeObservation Seen)> nodes)
    {
        foreach (var (node, seen) in nodes)
        {
            // What was seen on a node before it was switched off says nothing of now.
            var count = seen.Condition == NodeCondition.Offline ? 0 : seen.Resources.Count;
            for (var i = 0; i < count; i++)
            {
                Take(node, seen.Resources[i], Declared(i, seen.Resources[i].Resource));
            }
        }

        // Which instance stands for a node is known only when all that is active there was seen.
        foreach (var (clone, node, seen, declared) in _inactive)
        {
            Add(_instances.Inactive(clone, node, declared.Name), node, seen, declared);
        }

        cluster.Resources.AddRange(_orphans.Values);
        new SightingJudge(cluster).Judge(_sightings);
    }

    private DeclaredResource? Declared(int place, string name)
    {
        if (place < _told.Count && _told[place].Name == name)
        {
            return _told[place].Declared;
        }

        var declared = configuration.Resources.GetValueOrDefault(name);
        if (place < _told.Count)
        {
            _told[place] = (name, declared);
        }
        else
        {
            _told.Add((name, declared));
        }

        return declared;
    }

    private void Take(Node node, ResourceObservation seen, DeclaredResource? declared)
    {
        var resource = declared is null ? null : resources.Of(declared);
        if (resource is { IsClone: false })
        {
            Add(resource, node, seen, declared!);
        }
        else if (resource is { IsUnique: false })
        {
            if (Sighting.MayBeActive(seen))
            {
                Add(_instances.Active(resource, node, declared!.Name), node, seen, declared);
            }
            else
            {
                _inactive.Add((resource, node, seen, declared!));
            }
        }
        else if (FindUnique(seen.Resource) is ({ } clone, { } unique))
        {
            Add(_instances.Unique(clone, seen.Resource), node, seen, unique);
        }
        else if (Sighting.MayBeActive(seen))
        {
            var gone = DeclaredResource.Gone(seen.Resource, configuration.Cluster);
            Add(OrphanOf(gone), node, seen, gone);
        }
    }

    private (Resource? Clone, DeclaredResource? Declared) FindUnique(string name)
    {
        var colon = name.LastIndexOf(':');
        return colon > 0 && int.TryParse(name.AsSpan(colon + 1), out _)
            && configuration.Resources.TryGetValue(name[..colon], out var declared)
            && resources.Of(declared) is { IsClone: true, IsUnique: true } clone ? (clone, declared) : (null, null);
    }

    private void Add(Resource resource, Node node, ResourceObservation seen, DeclaredResource declared)
    {
        if (seen.State != ObservedState.Unknown)
        {
            if (resource.Known.Has(node.Index))
            {
                throw new ArgumentException($"Resource {seen.Resource} was observed twice on node {node.Name}.");
            }

            resource.MarkKnown(node);
        }

        if (seen is not
            {
                State: ObservedState.Stopped, FailureCount: 0, LastFailure: null, PromotionScore: null, Unfit: null,
                Pending: null
            })
        {
            _sightings.Add(new Sighting(resource, node, seen, declared));
        }
    }

    private Resource OrphanOf(DeclaredResource gone)
    {
        if (_orphans.TryGetValue(gone.Name, out var known))
        {
            return known;
        }

        var orphan = cluster.Create(gone.Name, ResourceKind.Primitive, null, gone.Settings);
        orphan.Orphan = true;
        orphan.Managed = cluster.Options is { StopOrphans: true, Maintenance: false };
        orphan.SetNextRole(ResourceRole.Stopped, "it is not declared any more");
        _orphans.Add(gone.Name, orphan);
        return orphan;
    }
}
