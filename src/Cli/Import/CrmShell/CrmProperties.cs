using System.Globalization;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>property, rsc_defaults, op_defaults, node, fencing_topology and tag.</summary>
internal static class CrmProperties
{
    private const string Pattern = "pattern:";
    private const string Attribute = "attr:";

    /// <summary>Reads a set of properties or defaults.</summary>
    public static SourceElement Read(CrmWord command, CrmReader words, string set)
    {
        var name = command.Text.ToLowerInvariant();
        var element = CrmReader.New(command, name == "property" ? "crm_config" : name, name);
        var pairs = CrmReader.New(command, set, name);
        element.Add(pairs);
        words.Fill(pairs, name, isNamed: true);
        return element;
    }

    /// <summary>Reads <c>node [ID:] NAME[:TYPE] [attributes ..] [utilization ..]</c>.</summary>
    public static SourceElement Node(CrmWord command, CrmReader words)
    {
        string? id = null;
        var word = words.Next("the name of a node");
        if (word.Key == "$id")
        {
            (id, word) = (word.Value, words.Name("the name of a node"));
        }
        else if (word.Text.EndsWith(':'))
        {
            (id, word) = (word.Text[..^1], words.Name("the name of a node"));
        }

        var (name, type) = CrmSets.Split(word.Text);
        var element = CrmReader.New(command, "node", "node", name);
        if (id is not null)
        {
            CrmReader.Set(element, "id", id, word);
        }

        CrmReader.Set(element, "uname", name, word);
        if (type is not null)
        {
            CrmReader.Set(element, "type", type, word);
        }

        if (words.Peek is { Key: "description" } description)
        {
            words.Next();
            CrmReader.Set(element, "description", description.Value, description);
        }

        for (var section = "attributes"; words.Peek is { } next;)
        {
            if (next.Is("attributes") || next.Is("utilization"))
            {
                words.Next();
                section = next.Text.ToLowerInvariant();
            }
            else if (next.Key is null)
            {
                throw new DamagedSourceException("Expected attributes or utilization", next.Line, next.Column);
            }

            var set = CrmReader.New(next, section == "attributes" ? "instance_attributes" : section, section);
            words.Fill(set, section);
            element.Add(set);
        }

        return element;
    }

    /// <summary>
    /// Reads <c>fencing_topology [TARGET] DEVICE[,DEVICE...] ...</c>: each word is a level of the target before it,
    /// <c>NODE:</c>, <c>pattern:RE</c> or <c>attr:NAME=VALUE</c>; without any they are for every node.
    /// </summary>
    public static SourceElement Topology(CrmWord command, CrmReader words)
    {
        var element = CrmReader.New(command, "fencing-topology", command.Text);
        element.IsHandled = true;
        CrmWord? target = null;

        // The shell counts levels on where a node, a pattern or the name of an attribute comes again.
        var levels = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var word in words.TakeRest())
        {
            if (IsTarget(word))
            {
                target = word;
                continue;
            }

            var level = CrmReader.New(word, "fencing-level", command.Text, word.Text);
            var key = SetTarget(level, target);
            levels[key] = levels.GetValueOrDefault(key) + 1;
            CrmReader.Set(level, "index", levels[key].ToString(CultureInfo.InvariantCulture), word);
            CrmReader.Set(level, "devices", word.Text, word);
            element.Add(level);
        }

        return element;
    }

    /// <summary>Reads <c>tag ID: RSC ...</c>.</summary>
    public static SourceElement Tag(CrmWord command, CrmReader words)
    {
        var id = words.Name("a name");
        var element = CrmReader.New(command, "tag", "tag", id.Text.TrimEnd(':'));
        CrmReader.Set(element, "id", id.Text.TrimEnd(':'), id);
        while (words.Peek is not null)
        {
            var word = words.Next();
            if (word.Text == ":")
            {
                continue;
            }

            var reference = CrmReader.New(word, "obj_ref", word.Text);
            CrmReader.Set(reference, "id", word.Text, word);
            element.Add(reference);
        }

        return element;
    }

    private static bool IsTarget(CrmWord word) => word.Text.EndsWith(':')
        || word.Text.StartsWith(Pattern, StringComparison.OrdinalIgnoreCase)
        || word.Text.StartsWith(Attribute, StringComparison.OrdinalIgnoreCase);

    // Returns what levels are counted by.
    private static string SetTarget(SourceElement level, CrmWord? target)
    {
        if (target is not { } word)
        {
            CrmReader.Set(level, "target-pattern", ".*", default);
            return string.Empty;
        }

        var text = word.Text.TrimEnd(':');
        if (text.StartsWith(Pattern, StringComparison.OrdinalIgnoreCase))
        {
            CrmReader.Set(level, "target-pattern", text[Pattern.Length..], word);
            return text[Pattern.Length..];
        }

        if (text.StartsWith(Attribute, StringComparison.OrdinalIgnoreCase))
        {
            var parts = text[Attribute.Length..].Split('=', 2);
            CrmReader.Set(level, "target-attribute", parts[0], word);
            CrmReader.Set(level, "target-value", parts[^1], word);
            return parts[0];
        }

        CrmReader.Set(level, "target", text, word);
        return text;
    }
}
