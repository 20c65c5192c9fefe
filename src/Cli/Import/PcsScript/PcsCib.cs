using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// The configuration that the commands of pcs have made so far, as the elements that a CIB has for it.
/// </summary>
internal sealed class PcsCib
{
    private readonly Dictionary<string, SourceElement> _byId = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SourceElement> _constraints = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);

    public PcsCib(SourceFile first)
    {
        File = first;
        Configuration = New("configuration", new ShellWord(string.Empty, 1, 1), first.Name);
    }

    public SourceElement Configuration { get; }

    /// <summary>Gets or sets the file whose commands are being read.</summary>
    public SourceFile File { get; set; }

    public SourceElement Resources => Child(Configuration, "resources");

    public SourceElement Constraints => Child(Configuration, "constraints");

    /// <summary>Gets the primitives to which pcs added the operations that their agents advise.</summary>
    public HashSet<SourceElement> WithAgentsOperations { get; } = [];

    /// <summary>Gets or sets what "cluster setup" wrote into corosync.conf; null without that command.</summary>
    public SourceElement? Corosync { get; set; }

    /// <summary>Gets or sets whether a resource that pcs created may be missing here.</summary>
    public bool LacksResources { get; set; }

    public static string? IdOf(SourceElement element) => element.Find("id")?.Value;

    /// <summary>Gives an element attributes, those left out that say nothing.</summary>
    public static void Add(SourceElement element, IEnumerable<PcsPair> attributes)
    {
        foreach (var (name, value, place) in attributes.Where(pair => pair.Value.Length > 0).GroupBy(pair => pair.Name)
            .Select(g => g.Last()))
        {
            element.Add(new SourceAttribute(element, name, value, place.Line, place.Column));
        }
    }

    /// <summary>Makes an element at the place of a word.</summary>
    public SourceElement New(
        string name, ShellWord place, string? shown = null, params (string Name, string? Value)[] attributes)
    {
        var element = new SourceElement(name, place.Line, place.Column, SourceStyle.Commands)
        {
            IsHandled = true,
            Shown = shown,
            File = File
        };
        Add(element, attributes.Select(pair => new PcsPair(pair.Name, pair.Value ?? string.Empty, place)));
        return element;
    }

    /// <summary>Returns the first child of a name, which is made if there is none.</summary>
    public SourceElement Child(SourceElement owner, string name)
    {
        if (owner.Children.FirstOrDefault(child => child.Name == name) is not { } found)
        {
            owner.Add(found = New(name, new ShellWord(string.Empty, owner.Line, owner.Column)));
        }

        return found;
    }

    /// <summary>Sets values in a set of an element; an empty value removes its name.</summary>
    public void Set(SourceElement owner, string set, IReadOnlyList<PcsPair> pairs)
    {
        if (pairs.Count > 0)
        {
            Set(Child(owner, set), pairs);
        }
    }

    /// <summary>Sets values in a set; an empty value removes its name.</summary>
    public void Set(SourceElement set, IEnumerable<PcsPair> pairs)
    {
        var label = set.Name switch
        {
            "cluster_property_set" => "property",
            "instance_attributes" => "attribute",
            "meta_attributes" => set.Parent?.Name is "rsc_defaults" or "op_defaults" ? "default" : "meta",
            var other => other,
        };
        foreach (var (name, value, place) in pairs)
        {
            set.Children.Where(child => child.Name == "nvpair" && child.Find("name")?.Value == name).ToList()
                .ForEach(set.Remove);
            if (value.Length > 0)
            {
                set.Add(New("nvpair", place, $"{label} {name}", ("name", name), ("value", value)));
            }
        }
    }

    /// <summary>Returns the element of an id, if it is of one of these kinds.</summary>
    public SourceElement? Find(string id, params string[] kinds) =>
        _byId.GetValueOrDefault(id) is { } found && kinds.Contains(found.Name) ? found : null;

    /// <summary>Returns the element that a word names.</summary>
    /// <exception cref="DamagedSourceException">There is none of these kinds.</exception>
    public SourceElement Get(ShellWord id, string what, params string[] kinds) =>
        Find(id.Text, kinds)
        ?? throw id.Wrong($"No command before this one that is imported creates the {what} {id.Text}");

    /// <summary>Returns the primitive, group, clone or bundle that a word names.</summary>
    /// <exception cref="DamagedSourceException">There is none.</exception>
    public SourceElement Resource(ShellWord id) =>
        Get(id, "resource", "primitive", "group", "clone", "master", "bundle");

    /// <summary>Returns an id that the operator gave.</summary>
    /// <exception cref="DamagedSourceException">It is taken.</exception>
    public string Unused(ShellWord id) => _byId.TryGetValue(id.Text, out var taken)
        ? throw id.Wrong($"{id.Text} exists already ({taken.File.ShortName}:{taken.Line}), so pcs refuses the command")
        : id.Text;

    /// <summary>
    /// Returns an id that pcs makes up: without the signs that XML does not allow, and with a number if it is taken.
    /// </summary>
    public string NewId(string wanted)
    {
        var plain = string.Concat(wanted.Where(sign => char.IsAsciiLetterOrDigit(sign) || sign is '-' or '_' or '.'));
        var id = plain;
        while (_byId.ContainsKey(id))
        {
            id = $"{plain}-{_numbers[plain] = _numbers.GetValueOrDefault(plain) + 1}";
        }

        return id;
    }

    /// <summary>Puts an element into another, at the end or at a place, and takes it out of where it was.</summary>
    public void Put(SourceElement element, SourceElement owner, int? index = null)
    {
        element.Parent?.Remove(element);
        owner.Insert(index ?? owner.Children.Count, element);
        if (IdOf(element) is { } id)
        {
            _byId[id] = element;
        }
    }

    /// <summary>Adds a constraint.</summary>
    /// <exception cref="DamagedSourceException">One that says the same is there, and the command is not
    /// forced.</exception>
    public void AddConstraint(SourceElement constraint, PcsCall call)
    {
        var meaning = MeaningOf(constraint);
        if (_constraints.TryGetValue(meaning, out var same) && Has(same) && !call.Has("--force"))
        {
            throw call.Place.Wrong($"{same.File.ShortName}:{same.Line} says the same, so pcs refuses the command");
        }

        _constraints[meaning] = constraint;
        constraint.Add(call.Comments);
        Put(constraint, Constraints);
    }

    /// <summary>Tells whether an element with an id is still there.</summary>
    public bool Has(SourceElement element) => IdOf(element) is { } id && _byId.GetValueOrDefault(id) == element;

    /// <summary>Takes an element out, with all in it.</summary>
    public void Remove(SourceElement element)
    {
        element.Children.ToList().ForEach(Remove);
        element.Parent?.Remove(element);
        if (Has(element))
        {
            _byId.Remove(IdOf(element)!);
        }
    }

    private static string MeaningOf(SourceElement element) => string.Join(' ', element.Attributes
        .Where(attribute => attribute.Name != "id" || element.Name == "resource_ref").Select(a => $"{a.Name}={a.Value}")
        .Order(StringComparer.Ordinal).Prepend(element.Name)
        .Concat(element.Children.Select(child => $"({MeaningOf(child)})")));
}
