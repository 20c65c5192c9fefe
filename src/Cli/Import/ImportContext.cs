using System.Globalization;
using Microkernel.Import.Sources;
using Microkernel.Import.TieBreakers;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Import;

/// <summary>What an import of one file, or of several that make up a cluster, has made and said so far.</summary>
internal sealed class ImportContext
{
    private static readonly SpecOneofCase[] Order =
    [
        SpecOneofCase.Cluster, SpecOneofCase.Node, SpecOneofCase.Ring, SpecOneofCase.Secret,
        SpecOneofCase.FenceDevice, SpecOneofCase.FencingLevel, SpecOneofCase.Resource, SpecOneofCase.Group,
        SpecOneofCase.Location, SpecOneofCase.Colocation, SpecOneofCase.Order, SpecOneofCase.Alert,
    ];

    private readonly List<ObjectDraft> _drafts = [];
    private readonly List<ImportEntry> _entries = [];
    private readonly HashSet<ImportEntry> _said = [];
    private readonly List<string> _files = [];

    public ImportContext(ImportOptions options, SavedParts? saved = null)
    {
        Options = options;
        Saved = saved;
        Names = new ObjectNamer(keepsNames: saved is not null);
        Nodes = new NodeRegistry(this);
    }

    public ImportOptions Options { get; }

    /// <summary>Gets what a saved state has beside objects; null where a configuration is taken over.</summary>
    public SavedParts? Saved { get; }

    public ObjectNamer Names { get; }

    /// <summary>Gets the nodes known so far, from whichever file.</summary>
    public NodeRegistry Nodes { get; }

    /// <summary>Gets the addresses of host names.</summary>
    public HostAddresses Hosts { get; } = new();

    public StorageLayers Layers { get; } = new();

    /// <summary>Gets the replicated disks known so far, by the names of their DRBD resources.</summary>
    public Dictionary<string, NativeResource> Disks { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Gets or sets the lock manager that the old hosts started at boot; all that they share depends on it.
    /// </summary>
    public NativeResource? LockManager { get; set; }

    /// <summary>Gets the resources that only some nodes have. They get Locations once all nodes are known.</summary>
    public List<(NativeResource Resource, string[] Nodes)> Restrictions { get; } = [];

    /// <summary>Gets what decided between the sides of a cut, from whichever file.</summary>
    public List<TieBreaker> TieBreakers { get; } = [];

    /// <summary>Gets the elements that the Cluster was made of.</summary>
    public List<SourceElement> ClusterSources { get; } = [];

    /// <summary>Gets everything made so far.</summary>
    public IReadOnlyList<ObjectDraft> Drafts => _drafts;

    /// <summary>Takes a file in: the report tells of files in this order.</summary>
    public void Enter(SourceFile file) => _files.Add(file.Path);

    /// <summary>Adds an object that comes from an element, under a name that was claimed.</summary>
    public ObjectDraft Add(V1.Object @object, string name, SourceElement from)
    {
        var file = from.File.ShortName;
        @object.Metadata = new ObjectMeta { Name = name };
        @object.Metadata.Annotations["imported-from"] = $"{file}:{from.Line}";
        var draft = new ObjectDraft(@object, $"From {file}:{from.Line}: {from}") { Source = from };
        _drafts.Add(draft);
        return draft;
    }

    /// <summary>Adds an order that had no name; returns the one that it has now.</summary>
    public string AddOrder(OrderSpec order, SourceElement from)
    {
        Kinds.TryGet("Order", out var kind);
        var name = Names.Claim(kind!, $"{order.First}-then-{order.Then}");
        Add(new V1.Object { Order = order }, name, from);
        return name;
    }

    /// <summary>Returns the one object with facts of the cluster as a whole; an element that tells more of
    /// them.</summary>
    public ObjectDraft Cluster(SourceElement from)
    {
        ClusterSources.Add(from);
        if (_drafts.Find(d => d.Object.SpecCase == SpecOneofCase.Cluster) is { } known)
        {
            if (known.Source != from)
            {
                known.Comment($"and from {from.File.ShortName}:{from.Line}: {from}");
            }

            return known;
        }

        Kinds.TryGet("Cluster", out var kind);
        return Add(new V1.Object { Cluster = new ClusterSpec() }, Names.Claim(kind!, Defaults.ClusterName), from);
    }

    /// <summary>Returns the group that a resource is a member of; null for none.</summary>
    public ObjectDraft? GroupOf(ObjectDraft resource) =>
        _drafts.Find(draft => draft.Object.Group?.Members.Contains(resource.Object.Name()) ?? false);

    /// <summary>Takes an object out again that turned out to be another's.</summary>
    public void Remove(ObjectDraft draft) => _drafts.Remove(draft);

    /// <summary>Takes an object out again, and what was said to be in it.</summary>
    public void Retract(ObjectDraft draft)
    {
        Remove(draft);
        var title = draft.Object.Title();
        _entries.RemoveAll(e => e.Severity == ImportSeverity.Mapped
            && e.Outcome.StartsWith(title, StringComparison.Ordinal)
            && e.Outcome[title.Length..] is "" or [' ' or ',' or ':', ..]);
    }

    /// <summary>The same for one that the cluster would not accept.</summary>
    public void LeaveOut(ObjectDraft draft, string why)
    {
        Retract(draft);
        Say(ImportSeverity.LeftOut, draft.Source, $"{why}; all of {draft.Object.Title()} is left out");
    }

    /// <summary>Says what became of an element.</summary>
    public void Say(ImportSeverity severity, SourceElement element, string outcome, ObjectDraft? draft = null)
    {
        element.IsHandled = true;
        Say(severity, element.File, element.Line, element.Column, element.ToString(), outcome);
        Comment(severity, draft, element, element.Line, element.Title, outcome);
    }

    /// <summary>Says what became of an attribute.</summary>
    public void Say(ImportSeverity severity, SourceAttribute attribute, string outcome, ObjectDraft? draft = null)
    {
        attribute.IsHandled = true;
        var owner = attribute.Owner;
        var source = owner.Parent is null && owner.Style != SourceStyle.Xml ? $"{attribute}"
            : $"{owner.Title} {attribute}";
        Say(severity, owner.File, attribute.Line, attribute.Column, source, outcome);
        Comment(severity, draft, owner, attribute.Line, attribute.ToString(), outcome);
    }

    /// <summary>Says what is true of the place of an element, in other words than the element's own.</summary>
    public void Say(
        ImportSeverity severity, SourceElement place, string source, string outcome, ObjectDraft? draft = null)
    {
        Say(severity, place.File, place.Line, place.Column, source, outcome);
        Comment(severity, draft, place, place.Line, source, outcome);
    }

    /// <summary>Says what is true of a place in a file; line and column 0 mean the whole file.</summary>
    public void Say(
        ImportSeverity severity, SourceFile file, int line, int column, string source, string outcome)
    {
        Say(new ImportEntry(severity, file.Path, line, column, source, outcome));
    }

    /// <summary>Says what is true of the place of an element, unless something of it was left out already.</summary>
    public void SayOnce(ImportSeverity severity, SourceElement place, string outcome)
    {
        if (!_entries.Exists(e => e.Severity == severity && e.File == place.File.Path && e.Line == place.Line))
        {
            Say(severity, place, string.Empty, outcome);
        }
    }

    /// <summary>Adds an entry to the report, unless it is there.</summary>
    public void Say(ImportEntry entry)
    {
        if (_said.Add(entry))
        {
            _entries.Add(entry);
        }
    }

    /// <summary>Reads a whole number in a range; null, and an entry in the report, when it is none.</summary>
    public int? Number(SourceAttribute attribute, int min, int max)
    {
        if (int.TryParse(
                attribute.Value.Trim(), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max)
        {
            return number;
        }

        Say(ImportSeverity.LeftOut, attribute, $"not a whole number from {min} to {max}");
        return null;
    }

    /// <summary>Checks what was made as a whole, and returns it with the report.</summary>
    public ImportResult ToResult(ImportFormat format)
    {
        SourceComments.Carry(_drafts);
        InvalidParts.LeaveOut(this);
        var drafts = _drafts.OrderBy(d => Array.IndexOf(Order, d.Object.SpecCase)).ToList();
        var objects = drafts.Select(d => d.Object).ToList();
        var order = _files.Select((file, i) => (file, i)).ToDictionary(f => f.file, f => f.i);
        return new ImportResult(
            format,
            [.. drafts.Select(d => d.ToManifest())],
            [
                .. _entries.OrderByDescending(e => ImportEntry.GravityOf(e.Severity))
                    .ThenBy(e => order.GetValueOrDefault(e.File)).ThenBy(e => e.Line).ThenBy(e => e.Column),
            ],
            Warnings.Find(objects));
    }

    // What means the same needs no comment: the manifest says it.
    private static void Comment(
        ImportSeverity severity, ObjectDraft? draft, SourceElement place, int line, string source, string outcome)
    {
        if (severity != ImportSeverity.Mapped)
        {
            draft?.Comment($"{place.File.ShortName}:{line}: {source}: {outcome}");
        }
    }
}
