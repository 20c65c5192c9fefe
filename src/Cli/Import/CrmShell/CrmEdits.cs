using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.CrmShell;

/// <summary>Commands of the crm shell that change a resource which was declared before them.</summary>
internal static class CrmEdits
{
    private const string OfMember = "modgroup", OfValue = "resource";

    /// <summary>Commands of the level resource that stand for one meta attribute.</summary>
    private static readonly Dictionary<string, (string Name, string Value)> Switches = new(StringComparer.Ordinal)
    {
        ["start"] = ("target-role", "Started"),
        ["stop"] = ("target-role", "Stopped"),
        ["manage"] = ("is-managed", "true"),
        ["unmanage"] = ("is-managed", "false"),
    };

    /// <summary>Reads <c>modgroup GROUP add ID [after|before ID]</c> and <c>modgroup GROUP remove ID</c>.</summary>
    public static SourceElement ReadMember(CrmWord command, CrmReader words)
    {
        var edit = Begin(command, OfMember, words, "add", "remove");
        if (words.Peek is { Text: "after" or "before" })
        {
            CrmReader.Set(edit, words.Next().Text, words.Name("a member").Text, command);
        }

        return edit;
    }

    /// <summary>Reads <c>resource meta|param|utilization ID set NAME VALUE</c>, and <c>delete NAME</c>.</summary>
    public static SourceElement ReadValue(CrmWord command, CrmReader words)
    {
        var verb = OneOf(words, ["meta", "param", "utilization", .. Switches.Keys]);
        if (Switches.TryGetValue(verb, out var meta))
        {
            var change = Begin(command, OfValue, words.Name("a resource"), "set", meta.Name);
            CrmReader.Set(change, "set", "meta_attributes", command);
            CrmReader.Set(change, "value", meta.Value, command);
            return change;
        }

        var set = verb switch
        {
            "meta" => "meta_attributes",
            "param" => "instance_attributes",
            var same => same,
        };
        var edit = Begin(command, OfValue, words, "set", "delete");
        CrmReader.Set(edit, "set", set, command);
        if (edit.Take("verb") == "set")
        {
            CrmReader.Set(edit, "value", words.Next("a value").Text, command);
        }

        return edit;
    }

    /// <summary>Carries out the changes among the commands of all files, in their order.</summary>
    public static void Apply(IEnumerable<SourceElement> elements, ImportContext context)
    {
        var declared = new Dictionary<string, SourceElement>(StringComparer.Ordinal);
        foreach (var element in elements)
        {
            if (element.Name is "primitive" or "group" or "clone" or "master" && element.Find("id") is { } id)
            {
                declared[id.Value] = element;
            }
            else if (element is { Name: OfMember or OfValue, Style: SourceStyle.Commands })
            {
                element.TakeWhole();
                var name = element.Take("rsc")!;
                var refusal = !declared.TryGetValue(name, out var resource) ? $"no command before it declares {name}"
                    : element.Name == OfMember ? ChangeMember(element, resource)
                    : ChangeValue(element, resource);
                context.Say(refusal is null ? Mapped : LeftOut, element, refusal ?? "carried out");
            }
        }
    }

    private static SourceElement Begin(CrmWord command, string kind, CrmReader words, params string[] verbs) =>
        Begin(command, kind, words.Name("a resource"), OneOf(words, verbs), words.Name("a name").Text);

    private static SourceElement Begin(CrmWord command, string kind, CrmWord resource, string verb, string name)
    {
        var edit = CrmReader.New(command, kind, kind, resource.Text);
        CrmReader.Set(edit, "rsc", resource.Text, resource);
        CrmReader.Set(edit, "verb", verb, command);
        CrmReader.Set(edit, "name", name, command);
        return edit;
    }

    private static string OneOf(CrmReader words, params string[] expected)
    {
        var all = string.Join(" or ", expected);
        var word = words.Next(all);
        return expected.Contains(word.Text) ? word.Text
            : throw new DamagedSourceException($"This command is read only with {all}", word.Line, word.Column);
    }

    // Both return why the change cannot be made, or null.
    private static string? ChangeMember(SourceElement edit, SourceElement group)
    {
        var removes = edit.Take("verb") == "remove";
        var named = removes ? edit.Take("name") : edit.Take("after") ?? edit.Take("before");
        var at = named is null ? group.Children.Count
            : group.Children.ToList().FindIndex(child => child.Name == "member" && child.Find("id")?.Value == named);
        if (group.Name != "group" || at < 0)
        {
            return at < 0 ? $"{group.Title} has no member {named}" : $"{group.Title} is no group";
        }

        if (removes)
        {
            group.Remove(group.Children[at]);
        }
        else
        {
            group.Insert(edit.Find("after") is null ? at : at + 1, New(edit, "member", ("id", edit.Take("name")!)));
        }

        return null;
    }

    private static string? ChangeValue(SourceElement edit, SourceElement resource)
    {
        var name = edit.Take("name")!;
        var old = resource.Children.Where(child => child.Name == edit.Take("set")).SelectMany(set => set.Children)
            .Where(pair => pair.Find("name")?.Value == name).ToList();
        if (old.Count > 1)
        {
            return $"{resource.Title} has {name} in several sets";
        }

        old.ForEach(pair => pair.Parent!.Remove(pair));
        if (edit.Take("value") is { } value)
        {
            var set = old.FirstOrDefault()?.Parent ?? New(edit, edit.Take("set")!);
            set.Add(New(edit, "nvpair", ("name", name), ("value", value)));
            if (set.Parent is null)
            {
                resource.Add(set);
            }
        }

        return null;
    }

    private static SourceElement New(SourceElement edit, string name, params (string, string)[] attributes)
    {
        var element = PcsConfig.PcsConfigReader.New(name, edit.Line, $"{edit.Title} {edit.Take("name")}", attributes);
        element.File = edit.File;
        return element;
    }
}
