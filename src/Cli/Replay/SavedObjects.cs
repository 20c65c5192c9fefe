using System.Xml.Linq;
using Microkernel.Import;
using Microkernel.Model;
using Microkernel.Replay.Status;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.V1;

namespace Microkernel.Replay;

/// <summary>Answers what the status of a CIB needs to know of its configuration.</summary>
internal sealed class SavedObjects
{
    private readonly Dictionary<string, ResourceSpec> _resources;
    private readonly Dictionary<string, GroupSpec> _groupOf = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReadOnlyList<string>> _names;
    private readonly HashSet<string> _varying;

    public SavedObjects(SavedConfiguration saved, XElement cib)
    {
        var cluster = saved.Objects.First(o => o.Cluster is not null);
        (Cluster, Properties) = (cluster.Cluster, cluster.Metadata.Annotations);
        Fences = !Cluster.HasFencingEnabled || Cluster.FencingEnabled;
        Implied = new ImpliedObjects(saved, cib);
        _resources = saved.Objects.Where(o => o.Resource is not null).ToDictionary(o => o.Name(), o => o.Resource);
        _names = new Dictionary<string, IReadOnlyList<string>>(saved.Names, StringComparer.Ordinal);
        foreach (var group in saved.Objects.Where(o => o.Group is not null))
        {
            _names[group.Name()] = group.Group.Members;
            group.Group.Members.ToList().ForEach(member => _groupOf[member] = group.Group);
        }

        var primitives = cib.Elements("configuration").Descendants("primitive");
        _varying = [.. primitives.Where(HasParametersBeyondItsOwn).Select(p => p.Text("id"))];
    }

    public ClusterSpec Cluster { get; }

    /// <summary>Gets Pacemaker's properties of the cluster, also those that no field has.</summary>
    public IReadOnlyDictionary<string, string> Properties { get; }

    /// <summary>Gets whether <c>stonith-enabled</c> is on.</summary>
    public bool Fences { get; }

    public ImpliedObjects Implied { get; }

    public IEnumerable<string> Resources => _resources.Keys;

    /// <summary>Gets the names of resources, groups, clones, tags and templates.</summary>
    public IEnumerable<string> Names => _resources.Keys.Union(_names.Keys);

    /// <summary>Returns a resource's name without the number of an instance.</summary>
    public static string Bare(string name) =>
        name.LastIndexOf(':') is > 0 and var colon && CibXml.Number(name[(colon + 1)..]) is not null
            ? name[..colon] : name;

    /// <summary>Returns the name that a running cluster has for an id in the status: only unique instances have
    /// numbers.</summary>
    public string NameOf(string id) =>
        _resources.ContainsKey(id) || CloneOf(id) is { GloballyUnique: true } ? id : Bare(id);

    /// <summary>Returns the resources that a name stands for.</summary>
    public IEnumerable<string> PartsOf(string name) => Expand(name).SelectMany(Expand);

    public ResourceSpec? SpecOf(string name) =>
        _resources.GetValueOrDefault(name) ?? _resources.GetValueOrDefault(Bare(name));

    public CloneSpec? CloneOf(string name) => _groupOf.GetValueOrDefault(Bare(name))?.Clone_ ?? SpecOf(name)?.Clone_;

    public string DigestOf(string name) => SpecOf(name) is { } spec ? DefinitionDigest.Of(spec) : "";

    /// <summary>Tells whether the objects have all of a resource's parameters, so that digests of them can be
    /// compared.</summary>
    public bool HasFixedParameters(string name) => SpecOf(name) is not null && !_varying.Contains(Bare(name));

    public bool IsFenceDevice(string name) => SpecOf(name) is { } spec && ImpliedObjects.IsFenceDevice(spec);

    public bool IsManaged(string name)
    {
        var group = _groupOf.GetValueOrDefault(Bare(name));
        return !Cluster.Maintenance && group is not { Maintenance: true } && (SpecOf(name) is not { } spec
            ? Cluster is not { HasStopOrphans: true, StopOrphans: false }
            : spec.IsManaged(group, EffectiveCluster.Of(Cluster)));
    }

    /// <summary>Returns what the last failure of a resource is configured to lead to.</summary>
    public OnFail OnFailOf(ResourceObservation seen)
    {
        var failed = seen.LastFailure?.Operation ?? Operation.Monitor;
        return (SpecOf(seen.Resource) ?? new()).OnFailOf(failed, EffectiveCluster.Of(Cluster));
    }

    /// <summary>Tells whether a resource has failed in a way that is configured to need only a demotion.</summary>
    public bool IsMendedByDemotion(ResourceObservation seen) =>
        seen is { State: ObservedState.Failed, LastFailure.Operation: Operation.Monitor or Operation.Promote }
        && SpecOf(seen.Resource)?.Operations.Any(o => o.OnFail == OnFail.Demote
            && o.Operation == seen.LastFailure.Operation) == true;

    private IReadOnlyList<string> Expand(string name) =>
        _resources.ContainsKey(name) ? [name] : _names.GetValueOrDefault(name, []);

    private static bool HasParametersBeyondItsOwn(XElement primitive) =>
        primitive.Elements("instance_attributes").Elements("rule").Any()
        || primitive.Ancestors().TakeWhile(a => a.Name != "resources").Elements("instance_attributes").Elements().Any();
}
