using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>What the parts of an import of one CIB know of each other.</summary>
internal sealed class CibScope(SourceElement configuration, ImportContext context, bool isOfHeartbeat)
{
    private readonly Dictionary<string, CibReference> _references = new(StringComparer.Ordinal);
    private ILookup<string?, SourceElement>? _declared;

    public SourceElement Configuration => configuration;

    public ImportContext Context => context;

    /// <summary>Gets whether it is a saved state that is played as it was, not taken over.</summary>
    public bool IsReplayed => context.Saved is not null;

    /// <summary>Gets whether it is of Heartbeat 2, which had other defaults.</summary>
    public bool IsOfHeartbeat => isOfHeartbeat;

    /// <summary>Gets the object with facts of the cluster as a whole.</summary>
    public ObjectDraft Cluster { get; } = context.Cluster(configuration);

    /// <summary>Gets defaults of resources and operations that each resource takes over.</summary>
    public CibDefaults Defaults { get; } = new();

    /// <summary>Gets templates of primitives by their ids.</summary>
    public Dictionary<string, SourceElement> Templates { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the devices that fence, in the order of the file.</summary>
    public List<CibStonithDevice> Devices { get; } = [];

    /// <summary>
    /// Gets ids that stand for several resources: tags, templates, and groups that hold nothing together.
    /// </summary>
    public Dictionary<string, List<string>> Tags { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Gets ids of what is in nothing else, which patterns are held against, in the order of the file.
    /// </summary>
    public List<string> Tops { get; } = [];

    /// <summary>Gets the resources with the names of the meta attributes that each says by itself.</summary>
    public Dictionary<string, (ObjectDraft Draft, HashSet<string> Said)> Resources { get; } =
        new(StringComparer.Ordinal);

    /// <summary>Gets nodes that had no cluster manager of their own.</summary>
    public HashSet<string> RemoteNodes => context.Nodes.Remote;

    /// <summary>
    /// Gets or sets whether the file lists all nodes, as each CIB does and commands of the crm shell need not.
    /// </summary>
    public bool ListsNodes { get; set; }

    /// <summary>Tells whether a name is that of a member of the cluster, as far as that is known.</summary>
    public bool IsMember(string node) => IsReplayed
        || (!RemoteNodes.Contains(node) && (!ListsNodes || context.Nodes.TryGet(node, out _)));

    /// <summary>Returns the children of sections of a name.</summary>
    public IEnumerable<SourceElement> In(string section) =>
        configuration.TakeChildren(section).ToList().SelectMany(s => s.Children);

    /// <summary>Lets constraints name an object by an id of the file.</summary>
    public void Refer(string id, string name, bool isPromoted = false, bool isDevice = false) =>
        _references[id] = new CibReference(name, isPromoted, isDevice);

    /// <summary>Adds a resource to what an id stands for.</summary>
    public void Tag(string id, string resource)
    {
        if (!Tags.TryGetValue(id, out var members))
        {
            Tags[id] = members = [];
        }

        members.Add(resource);
    }

    /// <summary>Finds what an id of the file names; null, and an entry in the report, when it is nothing to
    /// place.</summary>
    public CibReference? Find(string? id, SourceElement constraint)
    {
        id = Expand(id) is [var only] ? only : id;
        if (id is not null && _references.TryGetValue(id, out var found) && !found.IsDevice)
        {
            return found;
        }

        constraint.TakeWhole();
        var isDevice = id is not null && _references.TryGetValue(id, out var device) && device.IsDevice;
        context.Say(
            NoCounterpart,
            constraint,
            isDevice ? "a fence device is not placed: every node contacts it directly, and no node fences itself"
                : WhyMissing(id, constraint));
        return null;
    }

    /// <summary>Returns the ids that an id stands for, or the id itself.</summary>
    public IReadOnlyList<string> Expand(string? id) =>
        id is null ? [] : _references.ContainsKey(id) ? [id] : Tags.GetValueOrDefault(id) ?? [id];

    /// <summary>Claims a name for an object of a kind.</summary>
    public string Claim(string kindName, string id)
    {
        Kinds.TryGet(kindName, out var kind);
        return context.Names.Claim(kind!, id);
    }

    /// <summary>
    /// Says what Pacemaker does by default and this does not, and which ids stand for several resources.
    /// </summary>
    public void Finish()
    {
        foreach (var (id, members) in Tags)
        {
            context.Saved?.Names.TryAdd(
                id, [.. members.Select(m => _references.GetValueOrDefault(m)?.Name).OfType<string>()]);
        }

        var spec = Cluster.Object.Cluster;
        if (spec.PlacementStrategy == V1.PlacementStrategy.Unspecified && context.Drafts.Any(d =>
            d.Object.Resource?.Utilization.Count > 0 || d.Object.Node?.Utilization.Count > 0))
        {
            spec.PlacementStrategy = V1.PlacementStrategy.None;
            Cluster.Comment("spec.placementStrategy", "Pacemaker's default: utilization is not looked at");
        }

        if (!Cluster.Object.Cluster.HasStickiness)
        {
            Cluster.Object.Cluster.Stickiness = 0;
            Cluster.Comment("spec.stickiness", "Pacemaker's default");
        }
    }

    private string WhyMissing(string? id, SourceElement constraint)
    {
        _declared ??= configuration.Children.Where(c => c.Name == "resources").SelectMany(Within)
            .ToLookup(e => e.Find("id")?.Value, StringComparer.Ordinal);
        if (_declared[id].FirstOrDefault() is not { } declared)
        {
            // Commands may be a part of the configuration; a CIB is all of it.
            return constraint.Style == SourceStyle.Xml ? $"there is no resource {id}; Pacemaker ignores it too"
                : $"no resource {id} is imported, so this is not either";
        }

        var others = constraint.Attributes.Where(a => a.Name is "rsc" or "with-rsc" or "first" or "then")
            .Select(a => a.Value)
            .Concat(constraint.Children.SelectMany(set => set.Children).Where(c => c.Name == "resource_ref")
                .Select(c => c.Find("id")?.Value))
            .Where(other => other is not null && _references.ContainsKey(other)).Distinct().ToList();
        var what = declared.Name == "bundle" ? $"the bundle {id}"
            : declared.Parent?.Name == "bundle" ? $"the bundle of {id}"
                : id;
        return $"it goes with {what}, which is not imported"
            + (others.Count > 0 ? $": {string.Join(", ", others)} {(others.Count == 1 ? "is" : "are")} now free of it"
                : string.Empty);

        static IEnumerable<SourceElement> Within(SourceElement owner) => owner.Children
            .Where(c => c.Name is "primitive" or "group" or "clone" or "master" or "bundle")
                .SelectMany(c => Within(c).Prepend(c));
    }
}

/// <summary>What an id of the file names.</summary>
/// <param name="Name">Name of the Resource or Group.</param>
/// <param name="IsPromoted">What ran in the old cluster is the promoted role now.</param>
/// <param name="IsDevice">It is a fence device.</param>
internal sealed record CibReference(string Name, bool IsPromoted, bool IsDevice);
