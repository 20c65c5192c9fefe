using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsConfig;

/// <summary>
/// Reads what <c>pcs config</c> prints, of pcs 0.9 to 0.12, into the elements that a CIB has for it. What only the CIB
/// says in full is an element with that advice.
/// </summary>
internal static partial class PcsConfigReader
{
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = New("configuration", 1, file.Name);
        var (nodes, resources, constraints) = (New("nodes", 1), New("resources", 1), New("constraints", 1));
        foreach (var section in new[] { nodes, resources, constraints })
        {
            root.Add(section);
        }

        foreach (var section in IndentedLine.Read(content))
        {
            var title = section.Text.Split(':')[0].ToUpperInvariant();
            switch (title)
            {
                case "COROSYNC NODES" or "PACEMAKER NODES":
                    foreach (var name in section.Below
                        .SelectMany(l => l.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries)))
                    {
                        nodes.Add(New("node", section.Number, $"node {name}", ("uname", name)));
                    }

                    break;
                case "RESOURCES" or "STONITH DEVICES":
                    section.Below.ForEach(l => AddResource(l, resources));
                    break;
                case "RESOURCE" or "GROUP" or "CLONE" or "MASTER" or "BUNDLE":
                    AddResource(section, resources);
                    break;
                case "CLUSTER PROPERTIES":
                    root.Add(Wrap("crm_config", Set("cluster_property_set", section, "property")));
                    break;
                case "RESOURCES DEFAULTS" or "OPERATIONS DEFAULTS":
                    root.Add(PcsDefaults.Read(section, title[0] == 'R' ? "rsc_defaults" : "op_defaults"));
                    break;
                case "FENCING LEVELS" or "STONITH LEVELS":
                    root.Add(Levels(section));
                    break;
                case "NODE ATTRIBUTES" or "NODE UTILIZATION":
                    AddToNodes(section, title.EndsWith("ATTRIBUTES", StringComparison.Ordinal)
                        ? "instance_attributes"
                        : "utilization",
                        nodes);
                    break;
                case "QUORUM" when section.Below.Exists(l => l.Below.Count > 0):
                    root.Add(
                        new SourceElement("quorum", section.Number, 1, SourceStyle.Commands) { Shown = section.Text });
                    break;
                case "TAGS":
                    root.Add(Tags(section));
                    break;
                case "ALERTS":
                    root.Add(PcsAlerts.Read(section));
                    break;
                default:
                    if (title.EndsWith("CONSTRAINTS", StringComparison.Ordinal))
                    {
                        section.Below.ForEach(l => PcsConstraints.Add(l, title, constraints));
                    }
                    else if (section.Below.Exists(l => l.Text is not ("Options:" or "No alerts defined")
                        || l.Below.Count > 0))
                    {
                        root.Add(PcsConstraints.Unread(
                            section.Number, section.Text.Split(':')[0], "This section is not read"));
                    }

                    break;
            }
        }

        if (nodes.Children.All(node => node.Children.Count == 0) && LooksAtNodes(root))
        {
            root.Oddity =
                "it has rules, levels or utilization that look at attributes of nodes, and pcs config prints none of those:"
                    + " set what `pcs node attribute` and `pcs node utilization` show, or import the file of `pcs cluster cib`";
        }

        return root;
    }

    /// <summary>
    /// Tells whether it is only a part, as <c>pcs resource config</c> prints one: the whole names the nodes.
    /// </summary>
    public static bool IsPart(SourceElement root) => root.Children[0].Children.Count == 0;

    private static bool LooksAtNodes(SourceElement element) =>
        element.Name == "utilization" || element.Children.Any(LooksAtNodes)
            || element.Attributes.Any(a =>
                a.Name is "attribute" or "score-attribute" or "node-attribute" or "target-attribute"
                && !a.Value.StartsWith('#'));

    private static void AddResource(IndentedLine line, SourceElement owner)
    {
        var head = Resource().Match(line.Text);
        if (!head.Success)
        {
            if (owner.Name != "bundle" && line.Text.Split(':')[0] is "Resource" or "Group" or "Clone" or "Master")
            {
                owner.Add(PcsConstraints.Unread(line.Number, line.Text, "This form is not read"));
            }

            return;
        }

        var (kind, id) = (head.Groups["kind"].Value.ToLowerInvariant(), head.Groups["id"].Value);
        var element = New(kind == "resource" ? "primitive" : kind, line.Number, $"{kind} {id}", ("id", id));
        foreach (Match attribute in Attribute().Matches(head.Groups["agent"].Value))
        {
            Add(element, line.Number, (attribute.Groups[1].Value, attribute.Groups[2].Value));
        }

        foreach (var part in line.Below)
        {
            switch (part.Text.Split(':')[0])
            {
                case "Attributes":
                    element.Add(Set("instance_attributes", part, "attribute"));
                    break;
                case "Meta Attrs" or "Meta Attributes":
                    element.Add(Set("meta_attributes", part, "meta"));
                    break;
                case "Utilization":
                    element.Add(Set("utilization", part, "utilization"));
                    break;
                case "Operations":
                    element.Add(Operations(part));
                    break;
                default:
                    AddResource(part, element);
                    break;
            }
        }

        owner.Add(element);
    }

    /// <summary>Makes a set of the pairs behind a line's label and below it.</summary>
    public static SourceElement Set(string name, IndentedLine line, string shown)
    {
        var set = New(name, line.Number);
        var colon = line.Text.IndexOf(':', StringComparison.Ordinal);

        // Properties were printed as "name: value".
        var pairs = line.Below.Where(b => b.Below.Count == 0 && !b.Text.Contains('='))
            .Select(b => (b.Number, Parts: b.Text.Split(": ", 2)))
            .Where(p => p.Parts.Length == 2 && !p.Parts[0].Contains(' '))
                .Select(p => (Name: p.Parts[0], Value: p.Parts[1], Line: p.Number));
        foreach (var (key, value, number) in line.Pairs(line.Text[(colon + 1)..]).Concat(pairs))
        {
            set.Add(New("nvpair", number, $"{shown} {key}", ("name", key), ("value", value)));
        }

        return set;
    }

    // "monitor interval=10s (ID)" on lines one below the other, or "monitor: ID" with pairs below.
    private static SourceElement Operations(IndentedLine line)
    {
        var operations = New("operations", line.Number);
        var first = line.Text["Operations:".Length..].Trim();
        foreach (var each in line.Below.Prepend(line with { Text = first }).Where(l => l.Text.Length > 0))
        {
            var name = each.Text.Split(' ', ':')[0];
            var pairs = each.Number == line.Number ? new IndentedLine(first, line.Number, 0).Pairs(first)
                : each.Pairs(each.Text);
            var op = New("op", each.Number, $"op {name}", ("name", name));
            foreach (var (key, value, number) in pairs)
            {
                Add(op, number, (key, value));
            }

            operations.Add(op);
        }

        return operations;
    }

    private static SourceElement Levels(IndentedLine section)
    {
        var topology = New("fencing-topology", section.Number);
        foreach (var target in section.Below)
        {
            foreach (var level in target.Below.Select(l => (l.Number, Match: Level().Match(l.Text)))
                .Where(l => l.Match.Success))
            {
                var devices = level.Match.Groups[2].Value.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);
                var element = New(
                    "fencing-level", level.Number, $"level of {target.Text}", ("index", level.Match.Groups[1].Value),
                    ("devices", string.Join(',', devices)));
                Add(element, level.Number, TargetOf(target.Text));
                topology.Add(element);
            }
        }

        return topology;
    }

    // "Target: NODE", "Target: ATTRIBUTE=VALUE", "Target (regexp): PATTERN"
    private static (string Name, string Value)[] TargetOf(string text)
    {
        var name = text[(text.IndexOf(':') + 1)..].Trim();
        var parts = name.Split('=', 2);
        return text.StartsWith("Target (regexp)", StringComparison.Ordinal) ? [("target-pattern", name)]
            : parts.Length == 2 ? [("target-attribute", parts[0]), ("target-value", parts[1])]
            : [("target", name)];
    }

    // "NODE: name=value ..."
    private static void AddToNodes(IndentedLine section, string set, SourceElement nodes)
    {
        foreach (var line in section.Below)
        {
            var parts = line.Text.Split(": ", 2);
            var node = nodes.Children.FirstOrDefault(n => n.Find("uname")!.Value == parts[0].TrimEnd(':'));
            if (node is not null)
            {
                node.Add(Set(set, line, set == "utilization" ? set : "attribute"));
            }
        }
    }

    private static SourceElement Tags(IndentedLine section)
    {
        var tags = New("tags", section.Number);
        foreach (var line in section.Below.Where(l => l.Below.Count > 0))
        {
            var tag = New("tag", line.Number, $"tag {line.Text}", ("id", line.Text));
            line.Below.ForEach(l => tag.Add(New("obj_ref", l.Number, l.Text, ("id", l.Text))));
            tags.Add(tag);
        }

        return tags;
    }

    private static SourceElement Wrap(string name, SourceElement inner)
    {
        var element = New(name, inner.Line);
        element.Add(inner);
        return element;
    }

    /// <summary>Makes an element as a CIB has it.</summary>
    public static SourceElement New(
        string name, int line, string? shown = null, params (string Name, string Value)[] attributes)
    {
        var element = new SourceElement(name, line, 1, SourceStyle.Commands) { IsHandled = true, Shown = shown };
        Add(element, line, attributes);
        return element;
    }

    /// <summary>Adds attributes, those left out that say nothing.</summary>
    public static void Add(SourceElement element, int line, params (string Name, string Value)[] attributes)
    {
        foreach (var (name, value) in attributes.Where(a => a.Value.Length > 0))
        {
            element.Add(new SourceAttribute(element, name, value, line, 1));
        }
    }

    [GeneratedRegex(@"^(?<kind>Resource|Group|Clone|Master|Bundle): (?<id>\S+)(\s+\((?<agent>.*)\))?$")]
    private static partial Regex Resource();

    [GeneratedRegex(@"(class|provider|type)=(\S+)")]
    private static partial Regex Attribute();

    [GeneratedRegex(@"^Level\s*(\d+)\s*[-:]\s*(.+)$")]
    private static partial Regex Level();
}
