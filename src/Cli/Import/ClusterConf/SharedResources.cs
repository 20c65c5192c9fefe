using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf;

/// <summary>&lt;resources&gt;: definitions that services name with ref.</summary>
internal sealed class SharedResources
{
    private readonly Dictionary<(string Type, string Name), SourceElement> _definitions = [];
    private readonly HashSet<SourceElement> _used = [];
    private readonly Dictionary<(string Type, string Attribute, string Value), SourceElement> _taken = [];
    private readonly ImportContext _context;

    public SharedResources(SourceElement rm, ImportContext context)
    {
        _context = context;
        foreach (var element in rm.TakeChildren("resources").SelectMany(r => r.Children))
        {
            var name = (element.Find("name") ?? element.Find("address"))?.Value ?? string.Empty;
            if (!_definitions.TryAdd((element.Name, name), element))
            {
                context.Say(LeftOut, element, $"another {element.Name} is named \"{name}\"");
            }
        }
    }

    /// <summary>
    /// Gives a service or machine that only names another one, in <c>resources</c>, what that one has.
    /// </summary>
    public void Fill(SourceElement service)
    {
        if (service.Find("ref") is { } reference
            && _definitions.TryGetValue((service.Name, reference.Value), out var definition))
        {
            reference.IsHandled = true;
            definition.IsHandled = true;
            _used.Add(definition);
            service.Fill(definition);
        }
    }

    /// <summary>
    /// Returns where the attributes of a resource are; null, and an error in the report, when nowhere.
    /// </summary>
    public SourceElement? Define(SourceElement element) =>
        Resolve(element) is { } definition && IsFirst(element, definition) ? definition : null;

    // rgmanager's agents say of these types that one may be there once (maxinstances="1"), and by which attributes two
    // are one (unique="1"): it leaves the second out, with all in it.
    private static string[] IdentityOf(string type) => type switch
    {
        "fs" => ["device", "mountpoint"],
        "ip" => ["address"],
        "drbd" => ["resource"],
        "lvm" => ["name"],
        _ => [],
    };

    private bool IsFirst(SourceElement element, SourceElement definition)
    {
        foreach (var attribute in IdentityOf(element.Name))
        {
            if (definition.Find(attribute)?.Value is { Length: > 0 } value
                && !_taken.TryAdd((element.Name, attribute, value), element))
            {
                var first = _taken[(element.Name, attribute, value)];
                element.TakeWhole();
                _context.Say(
                    ChangedMeaning,
                    element,
                    $"left out with all in it, as rgmanager did: line {first.Line} has the {attribute} {value} already, and two"
                        + " services would use it on two nodes. Put what needs it into one service, or give each its own");
                return false;
            }
        }

        return true;
    }

    private SourceElement? Resolve(SourceElement element)
    {
        if (element.Find("ref") is not { } reference)
        {
            return element;
        }

        reference.IsHandled = true;
        if (!_definitions.TryGetValue((element.Name, reference.Value), out var definition))
        {
            element.TakeWhole();
            _context.Say(
                LeftOut, element, $"<resources> has no {element.Name} named \"{reference.Value}\"; it and all in it is"
                    + " left out");
            return null;
        }

        _used.Add(definition);
        definition.IsHandled = true;
        foreach (var attribute in element.Attributes.Where(
            a => !a.IsHandled && !a.Name.StartsWith("__", StringComparison.Ordinal)))
        {
            _context.Say(NoCounterpart, attribute, "rgmanager takes the attributes of a ref from <resources> alone");
        }

        return definition;
    }

    /// <summary>
    /// Reports definitions that no service names, and what is in definitions, which rgmanager did not read.
    /// </summary>
    public void ReportUnused()
    {
        foreach (var definition in _definitions.Values)
        {
            if (_used.Contains(definition))
            {
                _context.Say(Mapped, definition, "a definition; see the services that name it");
            }
            else
            {
                definition.TakeWhole();
                _context.Say(NoCounterpart, definition, "no service names this resource");
            }
        }
    }
}
